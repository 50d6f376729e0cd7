/**
 * Settings in people's words, laid over a deployment: `min-replicas-to-write 1; replicas 2; WAIT 1 500; S3 in site 2`.
 * What is no word of ours is a directive of redis.conf; whether Redis has it, the engine says when the runs begin.
 */
import { checkSetup } from '../validation/checkSetup.ts';
import { CLIENT_LIBRARIES, type RunSetup, type WorkloadSetup } from '../../protocol/RunSetup.ts';
import { InputError, shortened, taken } from '../InputError.ts';
import { isPlacing, withSites } from './withSites.ts';
import { isOfTopology, isOfSentinels, withSentinelLines, withTopology } from './withTopology.ts';
import { splitSettings, wholeOf, type Setting } from './Setting.ts';

export interface Deployment {
  readonly setup: RunSetup;
  /** Clients write its key space full before anything happens. */
  readonly isFilled: boolean;
}

/** Words for the clients, with their field and its bounds. */
const CLIENT_NUMBERS: Readonly<Record<string, readonly [keyof WorkloadSetup, number, number]>> = {
  clients: ['clients', 1, 1_000],
  rate: ['ratePerSecond', 1, 10_000_000],
  reads: ['readPercent', 0, 100],
  keys: ['keySpace', 1, 1_000_000],
  'value-bytes': ['valueBytes', 1, 1_048_576],
  pipeline: ['pipeline', 1, 1_000],
  'client-timeout': ['timeoutMs', 1, 600_000],
};

/** Of each host's link; 0 = unlimited. */
const MBIT_MAX = 100_000;

/** Of two settings of one name the later counts. @throws Misread */
export function readSettings(base: RunSetup, ...texts: readonly string[]): Deployment {
  const settings = texts.flatMap(splitSettings);
  const built = withSentinelLines(withTopology(base, settings), settings);
  const others = settings.filter(
    (one) => !isOfTopology(one) && !isOfSentinels(one) && !isPlacing(one),
  );
  const setup = withSites(others.reduce(withSetting, built), base, settings);
  taken(checkSetup(setup, () => null));
  return { setup, isFilled: settings.some(({ name }) => name === 'keys') };
}

function withSetting(setup: RunSetup, setting: Setting): RunSetup {
  const clients = clientsBy(setting);
  if (clients !== null) return { ...setup, workload: { ...setup.workload, ...clients } };
  const { name, value } = setting;
  if (name === 'bandwidth') {
    const bandwidthBps = wholeOf(setting, 0, MBIT_MAX) * 1_000_000;
    return { ...setup, network: { ...setup.network, bandwidthBps } };
  }
  if (value === '') {
    const text = `"${shortened(name)}" needs a value, as in "cluster-node-timeout 5000".`;
    throw new InputError('noValue', text, { name: shortened(name) });
  }
  // A node's own line would outweigh it.
  const processes = setup.processes.map((process) => {
    const { [name]: own, ...config } = process.config ?? {};
    return own === undefined ? process : { ...process, config };
  });
  const config = { ...setup.config, [name]: value.replace(/^"([^"]*)"$/, '$1') };
  return { ...setup, processes, config };
}

function clientsBy(setting: Setting): Partial<WorkloadSetup> | null {
  const { name, value } = setting;
  const bounds = Object.hasOwn(CLIENT_NUMBERS, name) ? CLIENT_NUMBERS[name] : undefined;
  if (bounds !== undefined) return { [bounds[0]]: wholeOf(setting, bounds[1], bounds[2]) };
  if (name === 'wait') {
    const [, ms] = /^1 (\d+)$/.exec(value) ?? [];
    if (ms !== undefined) return { waitMs: wholeOf({ name: 'WAIT 1', value: ms }, 1, 600_000) };
    throw new InputError(
      'badWait',
      'Clients wait for one replica: write "WAIT 1 500", with the ms.',
    );
  }
  if (name !== 'library') return null;
  const library = CLIENT_LIBRARIES.find((one) => one === value);
  if (library !== undefined) return { library };
  const [allowed, given] = [CLIENT_LIBRARIES.join(', '), shortened(value)];
  const text = `library must be one of ${allowed}, not '${given}'.`;
  throw new InputError('notOneOf', text, { name, allowed, given });
}
