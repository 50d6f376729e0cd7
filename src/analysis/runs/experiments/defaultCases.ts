/**
 * The built-in fault scenarios for experiments, each a list of faults. If the user's own list
 * matches one, the UI labels it with that scenario's name.
 */
import { hasSlots, holdsData } from '../../../model/protocol/deployment.ts';
import { shardLetter } from '../../../model/formats/setup/expandSetup.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { nodesBySite } from '../../../model/formats/setup/sites.ts';
import { supervisionOf } from '../../../model/formats/setup/supervisionOf.ts';
import type { MetricName } from '../../../model/formats/questions/metrics.ts';
import type { Case } from '../../../model/formats/questions/Question.ts';

interface DefaultCase {
  /**
   * The scenario's fault lines, which may contain the placeholders `{master}`, `{replica}`,
   * `{newcomer}`, `{site}` and `{seconds}`.
   */
  readonly faults: readonly string[];
  readonly metric: MetricName;
  readonly seconds?: number;
}

const DEFAULT_CASES = {
  kill: { faults: ['0 kill {master}'], metric: 'longestOutageS' },
  stall: {
    faults: ['0 cut site 1 from site 2', '{seconds} heal'],
    metric: 'unnecessaryFailovers',
    seconds: 3,
  },
  freeze: {
    faults: ['0 pause {master}', '{seconds} resume {master}'],
    metric: 'unnecessaryFailovers',
    seconds: 3,
  },
  cutOff: {
    faults: ['0 cut {master} from all', '{seconds} heal'],
    metric: 'lostWrites',
    seconds: 30,
  },
  machine: { faults: ['0 power off {master}'], metric: 'longestOutageS' },
  anyNode: { faults: ['0 kill any node'], metric: 'longestOutageS' },
  anyTwo: {
    faults: ['0 kill any node', '{seconds} kill any node'],
    metric: 'unrecoveredRuns',
    seconds: 10,
  },
  restart: { faults: ['0 restart {master}'], metric: 'lostWrites' },
  together: { faults: ['0 kill {master}', '0 kill {replica}'], metric: 'longestOutageS' },
  inTurn: {
    faults: ['0 kill {replica}', '{seconds} kill {master}'],
    metric: 'longestOutageS',
    seconds: 5,
  },
  site: { faults: ['0 lose site {site}'], metric: 'longestOutageS' },
  siteThenMaster: {
    faults: ['0 lose site 2', '{seconds} kill {master}'],
    metric: 'longestOutageS',
    seconds: 10,
  },
  blackout: {
    faults: ['0 power off all', '{seconds} power on all'],
    metric: 'lostWrites',
    seconds: 5,
  },
  rollout: { faults: ['0 rolling restart'], metric: 'longestOutageS' },
  grow: { faults: ['0 add master {newcomer}', '4 rebalance'], metric: 'migrationTimeS' },
} as const satisfies Readonly<Record<string, DefaultCase>>;

export type CaseKind = keyof typeof DEFAULT_CASES;
const KINDS = Object.keys(DEFAULT_CASES) as readonly CaseKind[];
const PART = /\{(\w+)\}/g;

export function defaultCase(
  kind: CaseKind,
  setup: RunSetup,
  site = 1,
  master = firstShardOf(setup).master,
): Case {
  const { faults, metric, seconds = 0 }: DefaultCase = DEFAULT_CASES[kind];
  const { replica = `${master}/1` } = firstShardOf(setup);
  const processOf = (name: string) =>
    setup.processes.find((one) => [one.name, one.label].includes(name));
  const newcomer = unusedLetter(setup);
  const parts: Readonly<Record<string, unknown>> = {
    master: processOf(master)?.label ?? master,
    replica: processOf(replica)?.label ?? replica,
    newcomer,
    site,
    seconds,
  };
  // A supervisor would restart a killed node before any timeout, so a failover would never be tested.
  const isRestarted = supervisionOf(setup, processOf(master)).restart !== 'never';
  // Two lines with `any node` would pick two nodes.
  const isStopped = (line: string): boolean => isRestarted && line.includes(' kill {');
  const filled = faults
    .flatMap((line) => (isStopped(line) ? [line, line.replace('kill', 'stop')] : line))
    .map((line) => line.replaceAll(PART, (_, part: string) => String(parts[part])));
  return { name: '', faults: filled, metrics: [metric] };
}

/** The built-in fault scenarios whose nodes depend on the seed. */
export function anyNodeCases(setup: RunSetup): readonly Case[] {
  return [defaultCase('anyNode', setup), defaultCase('anyTwo', setup)];
}

/** Returns the built-in fault scenarios that apply to this deployment, and that name their nodes. */
export function defaultCases(setup: RunSetup): readonly Case[] {
  const sites = nodesBySite(setup).flatMap((nodes, site) => (nodes.length > 0 ? [site + 1] : []));
  const canHappen = (kind: CaseKind): boolean => {
    const text = DEFAULT_CASES[kind].faults.join();
    if (text.includes('any node')) return false;
    if (text.includes('site')) return sites.length > 1;
    if (text.includes('{replica}')) return firstShardOf(setup).replica !== undefined;
    return kind !== 'grow' || hasSlots(setup);
  };
  return KINDS.filter(canHappen).flatMap((kind) =>
    (kind === 'site' ? sites : [1]).map((site) => defaultCase(kind, setup, site)),
  );
}

/**
 * Returns the built-in fault scenario that a fault list matches, possibly with a different
 * duration, or null for a custom list.
 */
export function kindOf(
  faults: readonly string[],
  setup: RunSetup,
): { readonly kind: CaseKind; readonly seconds: number; readonly site: number } | null {
  const text = faults.join('\n');
  const seconds = Number(/^[\d.]+/.exec(faults.at(-1) ?? '')?.[0]);
  const site = Number(/site (\d)$/.exec(text)?.[1] ?? 1);
  const kind = KINDS.find((one) => {
    const typical: DefaultCase = DEFAULT_CASES[one];
    const lines = defaultCase(one, setup, site).faults;
    const later = (line: string): string => line.replace(/^[1-9]\d*/, String(seconds));
    return (typical.seconds === undefined ? lines : lines.map(later)).join('\n') === text;
  });
  return kind === undefined ? null : { kind, seconds, site };
}

/** Whether a fault list has only a lasting partition with an instance of the clients on each side. */
export function splitsClients(faults: readonly string[]): boolean {
  const [cut = '', ...later] = faults.filter(
    (line) => !/^0 set instances \d+ on the clients$/.test(line),
  );
  return later.length === 0 && /^[\d.]+ cut .*\bclient \d+ from .*\bclient \d+$/.test(cut);
}

/** Whether a fault list cuts the first master and an instance of the clients off from the rest, and then heals. */
export function cutsOffMasterAndClient(faults: readonly string[], setup: RunSetup): boolean {
  const [, side = ''] = /^0 cut (.+, client \d+) from all\n\d+ heal$/.exec(faults.join('\n')) ?? [];
  return side.split(', ').includes(firstShardOf(setup).master);
}

/** Returns the names of the first master and its first replica. */
export function firstShardOf({ processes }: Pick<RunSetup, 'processes'>): {
  master: string;
  replica: string | undefined;
} {
  const servers = processes.filter(holdsData);
  const master = servers.find(({ config, files }) => {
    const conf = files?.nodesConf;
    return (
      config?.['replicaof'] === undefined &&
      (typeof conf !== 'object' || conf.replicaOf === undefined)
    );
  });
  const replica = servers.find((one) => one !== master && one.shard === master?.shard);
  return { master: master?.name ?? 'A', replica: replica?.name };
}

/** After a shard has been removed, the letters of the others no longer match their indices. */
function unusedLetter({ processes }: RunSetup): string {
  const taken = new Set(processes.map(({ name }) => name.split('/')[0]));
  let next = Math.max(...processes.map(({ shard }) => shard)) + 1;
  while (taken.has(shardLetter(next))) next++;
  return shardLetter(next);
}
