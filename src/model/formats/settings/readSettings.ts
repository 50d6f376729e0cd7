/**
 * Applies settings to a deployment: `min-replicas-to-write 1; replicas 2; WAIT 1 500; S3 in site
 * 2`. Any name that is not a Slotscope setting is treated as a redis.conf directive, which the
 * engine validates when the runs start.
 */
import { checkSetup, SETUP_LATENCY_US_MAX } from '../validation/checkSetup.ts';
import type { RunPosition } from '../../protocol/RunPosition.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { inLine, InputError, shortened, unwrapOrThrow } from '../InputError.ts';
import { BANDWIDTH_UNITS } from '../quantities.ts';
import { isSecretDirective } from '../setup/secretDirectives.ts';
import { directiveOf, overlayDirectives, readDirectives, storedName } from './directives.ts';
import { isSentinelSetting, withSentinelSettings } from './withSentinelSettings.ts';
import { isPlacementSetting, withSites } from './withSites.ts';
import { isSupervisionSetting, withSupervision } from './withSupervision.ts';
import { isTopologySetting, modeOf, withTopology } from './withTopology.ts';
import {
  argumentsOf,
  durationUsOf,
  oneOf,
  splitSettings,
  integerOf,
  type Setting,
} from './Setting.ts';
import { isServerSetting, withServerSetting } from './serverSetting.ts';
import { SERVER_SIZES } from '../../protocol/ServerSize.ts';
import { withServerSize } from '../setup/withServerSize.ts';
import { withTraffic, withWorkloadSetting, WORKLOAD_SETTINGS } from './workloadSettings.ts';

export interface DeploymentSettings {
  readonly setup: RunSetup;
  /** Whether the clients fill the key space before the first fault. */
  readonly isFilled: boolean;
  /** The inputs that bring the deployment into its initial state, and the time when it has reached it. */
  readonly start?: Omit<RunPosition, 'setup'>;
}

/** Maximum bandwidth of a host's link. A bandwidth of 0 means unlimited. */
const MBIT_MAX = 100_000;

/**
 * @param texts each is read like a redis.conf, and overrides the ones before it
 * @throws InputError
 */
export function readSettings(base: RunSetup, ...texts: readonly string[]): DeploymentSettings {
  const layers = texts.map(splitSettings);
  const settings = layers.flat();
  const nodes = withTopology(withServerSetting(base, settings), settings);
  const built = withSentinelSettings(nodes, settings);
  const loaded = settings.filter(isOfLoad).reduce(withLoadSetting, built);
  const { traffic, clients, ratePerSecond } = loaded.workload;
  if (traffic && clients > 0 && ratePerSecond === 0) {
    const text = 'Traffic needs a rate of at least 1, because it does not wait for replies.';
    throw new InputError('rateOfTraffic', text);
  }
  const placed = withSites(layers.reduce(withDirectives, loaded), base, settings);
  const setup = withSupervision(placed, settings);
  unwrapOrThrow(checkSetup(setup, () => null));
  return { setup, isFilled: settings.some(({ name }) => name === 'keys') };
}

function isOfLoad({ name }: Setting): boolean {
  return [...WORKLOAD_SETTINGS, 'bandwidth', 'latency', 'server-size'].includes(name);
}

function withLoadSetting(setup: RunSetup, setting: Setting): RunSetup {
  if (setting.name === 'server-size') return withServerSize(setup, oneOf(setting, SERVER_SIZES));
  if (setting.name === 'latency') {
    const latencyUs = durationUsOf(setting, 'ms', 1, SETUP_LATENCY_US_MAX);
    return { ...setup, network: { ...setup.network, latencyUs } };
  }
  if (setting.name !== 'bandwidth') {
    const workload = withWorkloadSetting(setup.workload, setting);
    // Without Cluster and Sentinel, only traffic can find the replicas.
    const needsTraffic =
      setting.name === 'read-from' && workload.readFromReplicas && modeOf(setup) === 'replication';
    return { ...setup, workload: needsTraffic ? withTraffic(workload, {}) : workload };
  }
  const bandwidthBps = integerOf(setting, 0, MBIT_MAX, { units: BANDWIDTH_UNITS }) * 1_000_000;
  return { ...setup, network: { ...setup.network, bandwidthBps } };
}

function withDirectives(setup: RunSetup, settings: readonly Setting[]): RunSetup {
  const lines = settings.filter(
    (one) =>
      !isServerSetting(one) &&
      !isTopologySetting(one) &&
      !isSentinelSetting(one) &&
      !isPlacementSetting(one) &&
      !isSupervisionSetting(one) &&
      !isOfLoad(one),
  );
  if (lines.length === 0) return setup;
  const directives = lines.reduce((read, line, at) => {
    if (line.args?.length === 0) throw noValue(line, lines[at - 1]);
    return inLine(line.text, () =>
      readDirectives([directiveOf([line.name, ...argumentsOf(line)])], read),
    );
  }, {});
  // Remove these directives from each node's own configuration. Otherwise the per-node values would
  // override the values that the settings give to all nodes.
  const replaced = new Set(Object.keys(directives).map(storedName));
  const processes = setup.processes.map((process) => {
    const own = Object.entries(process.config ?? {});
    const others = own.filter(([name]) => !replaced.has(storedName(name)));
    const isSame = others.length === own.length;
    return isSame ? process : { ...process, config: Object.fromEntries(others) };
  });
  return { ...setup, processes, config: overlayDirectives(setup.config, directives) };
}

/**
 * Builds the error for a setting that has no value. If the previous setting holds a password, this
 * text may be part of that password, split off at a separator, so the error must not quote it.
 */
function noValue(setting: Setting, previous: Setting | undefined): InputError {
  if (previous !== undefined && isSecretDirective(previous.name)) {
    const line = shortened(previous.text);
    const text = `The setting after "${line}" has no value. A semicolon ends a setting, so put the password in quotes if it contains one.`;
    return new InputError('cutPassword', text, { line });
  }
  const name = shortened(setting.name);
  return new InputError('noValue', `"${name}" needs a value, as in "cluster-node-timeout 5000".`, {
    name,
  });
}
