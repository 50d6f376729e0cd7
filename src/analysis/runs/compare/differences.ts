/** Lists every difference between two setups, under the names that `readSettings` accepts. */
import { INITIAL_VALUES } from '../../../model/formats/settings/initialValues.table.ts';
import { changedDefault } from '../../../model/formats/settings/serverFacts.ts';
import {
  SUPERVISION_SETTINGS,
  supervisionValues,
} from '../../../model/formats/settings/supervisionValues.ts';
import { modeOf } from '../../../model/formats/settings/withTopology.ts';
import { countSetup, topologyOf } from '../../../model/formats/setup/countSetup.ts';
import { expandSetup } from '../../../model/formats/setup/expandSetup.ts';
import { mastersNamed } from '../../../model/formats/setup/mastersNamed.ts';
import { supervisionOf } from '../../../model/formats/setup/supervisionOf.ts';
import { isSentinel } from '../../../model/protocol/deployment.ts';
import type { Both } from '../../../model/protocol/RunPair.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { DEFAULT_SERVER } from '../../../model/protocol/servers/serverNames.ts';
import { sentinelOptions } from '../headline/sentinelOptions.ts';
import { areEqual, mapBoth } from './both.ts';
import { writeClientSites } from '../../../model/formats/settings/withClientSites.ts';
import { workloadValues } from '../../../model/formats/settings/workloadSettings.ts';
import { SMALL_MAXMEMORY } from '../../../model/protocol/ServerSize.ts';

export interface Difference {
  readonly name: string;
  /** Null if that run does not have the setting. A value can be a password. */
  readonly values: Both<string | null>;
}

/** The name of a difference in the placement, slots or own configuration of individual nodes. */
export const PER_NODE = 'per-node';

type Settings = Readonly<Record<string, string | number | boolean | null | undefined>>;

export function differencesOf(setups: Both<RunSetup>): readonly Difference[] {
  const names = new Set(setups.flatMap((setup) => Object.keys(settingsOf(setup))));
  // Whether the Sentinels start with a list of replicas is undefined for a run without replicas.
  if (setups.some((setup) => settingOf(setup, 'replicas') === '0')) names.delete('knowReplicas');
  const named = [...names]
    .map((name) => ({ name, values: mapBoth(setups, (setup) => settingOf(setup, name)) }))
    .filter(({ values }) => !areEqual(values));
  const isExplained = areEqual(mapBoth(setups, nodesOf)) || setups.every(isUniform);
  return isExplained ? named : [...named, { name: PER_NODE, values: [null, null] }];
}

/** Returns a setting's value, which for a directive that is not set is the server's default. */
export function settingOf(setup: RunSetup, name: string): string | null {
  const value =
    settingsOf(setup)[name] ??
    supervisionValues(supervisionOf(setup))[name] ??
    (name === 'maxmemory' && setup.serverSize === 'small' ? SMALL_MAXMEMORY : undefined) ??
    changedDefault(setup.server, name) ??
    INITIAL_VALUES[name];
  return value === undefined ? null : String(value);
}

/** Formats a setting as a line for `readSettings`. */
export function settingLine(name: string, value: string): string {
  return `${name} ${value === '' ? '""' : value}`;
}

function settingsOf(setup: RunSetup): Settings {
  const { masters, replicasPerMaster, emptyNodes, start, sentinels } = topologyOf(setup);
  const { sites, bandwidthBps, latencyUs, ...network } = setup.network;
  return {
    server: setup.server ?? DEFAULT_SERVER,
    'server-size': setup.serverSize ?? 'full',
    mode: modeOf(setup),
    masters,
    replicas: replicasPerMaster,
    sentinels: sentinels?.count,
    knowReplicas: sentinels?.knowReplicas,
    emptyNodes,
    formed: start === 'formed',
    start: setup.settled ? 'settled' : 'cold',
    ...statedSupervision(setup),
    ...sentinelSettings(setup),
    ...setup.sentinelSettings,
    ...setup.config,
    ...workloadValues(setup.workload),
    ...network,
    latency: latencyUs / 1_000,
    bandwidth: bandwidthBps / 1_000_000,
    sites: sites && new Set(sites.ofHost).size,
    'site-latency': sites && sites.latencyUs / 500,
    'client-sites': writeClientSites(sites),
    machine: setup.machine,
    seed: setup.seed,
  };
}

/** The defaults that follow from the choice of a supervisor are not differences of their own. */
function statedSupervision(setup: RunSetup): Settings {
  const values = supervisionValues(supervisionOf(setup));
  const stated = Object.entries(SUPERVISION_SETTINGS).filter(([option]) =>
    Object.hasOwn(setup.supervision ?? {}, option),
  );
  return Object.fromEntries(stated.map(([, name]) => [name, values[name]]));
}

/** Matches the lines of sentinel.conf that hold addresses, which follow from the topology. */
const ADDRESS_LINE = /^sentinel (?:monitor|known-\w+) /;

/** The first Sentinel's options. The name of its first master is omitted. */
function sentinelSettings(setup: RunSetup): Settings {
  const { config = {} } = setup.processes.find(isSentinel) ?? {};
  const master = mastersNamed(config)[0]?.name;
  const lines = Object.entries(config).filter(([line]) => !ADDRESS_LINE.test(line));
  const options = lines.map(([line, value]): [string, string] => {
    const [, option, subject] = line.split(' ');
    if (option === undefined) return [`sentinel ${line}`, value];
    return [subject === master ? option : line, value];
  });
  return { ...sentinelOptions(setup), ...Object.fromEntries(options) };
}

/** The properties of individual nodes that `settingsOf` does not cover. */
function nodesOf({ hosts, processes, network }: RunSetup): unknown {
  const { config: shared = {} } = processes.find(isSentinel) ?? {};
  const [first, ...others] = mastersNamed(shared);
  const quorums = others.filter(({ quorum }) => quorum !== first?.quorum);
  const nodes = processes.map((process) => {
    const { config = {} } = process;
    const isShared = isSentinel(process) && areEqual([config, shared]);
    return {
      ...process,
      config: isShared ? {} : config,
      site: network.sites?.ofHost[process.host],
    };
  });
  return [hosts, nodes, quorums];
}

/** Whether the node counts alone determine the nodes. */
function isUniform(setup: RunSetup): boolean {
  const generated = expandSetup(countSetup(setup));
  return setup.network.sites === undefined && areEqual([nodesOf(setup), nodesOf(generated)]);
}
