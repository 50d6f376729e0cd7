/**
 * A setup as links and run files hold it: what it has otherwise than the usual one, and counts instead of lists
 * where the lists come from counts.
 */
import { countSetup } from '../setup/countSetup.ts';
import { expandSetup } from '../setup/expandSetup.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { differenceFrom, withDifference, type Fields } from './difference.ts';

/**
 * Frozen with format 2: a changed value would change every run that was ever shared. What the page opens by
 * itself is `DEFAULT_SETUP`, which may go its own way; links only get longer then.
 */
const USUAL = {
  seed: 42,
  scenario: 'three',
  topology: { masters: 3, replicasPerMaster: 1, emptyNodes: 0, start: 'formed' },
  config: {
    'cluster-enabled': 'yes',
    'cluster-node-timeout': '2000',
    'repl-diskless-sync-delay': '0',
  },
  network: {
    latencyUs: 250,
    jitterUs: 60,
    lossPermille: 0,
    bandwidthBps: 0,
    clientLatencyUs: 250,
  },
  machine: 'typical',
  workload: {
    clients: 8,
    ratePerSecond: 300,
    keySpace: 10_000,
    readPercent: 50,
    valueBytes: 64,
    pipeline: 1,
    readFromReplicas: false,
    replay: null,
  },
} as const;

/** Records whose fields are compared one by one; directives are kept whole, in their order. */
const PARTS = ['topology', 'network', 'workload'] as const;

export function packSetup(setup: RunSetup): Fields {
  const counted = countSetup(setup);
  const { engineVersion: _told, ...whole } = isMadeOf(setup, expandSetup(counted))
    ? counted
    : setup;
  const parts = PARTS.flatMap((name) => {
    const part = (whole as Fields)[name];
    return part === undefined ? [] : [[name, differenceFrom(USUAL[name], part as Fields)]];
  });
  const packed = differenceFrom(USUAL, whole);
  return Object.fromEntries(
    Object.entries({ ...packed, ...Object.fromEntries(parts) }).filter(([name]) => name in packed),
  );
}

/** Whether a setup's lists are those that counts gave. */
function isMadeOf(setup: RunSetup, expanded: RunSetup): boolean {
  const lists = ({ hosts, processes, shards, live }: RunSetup): string =>
    JSON.stringify([hosts, processes, shards, live]);
  return lists(setup) === lists(expanded);
}

/** The packed setup, not checked yet. */
export function unpackSetup(packed: Fields): Fields {
  const parts = PARTS.filter((name) => isRecord(packed[name])).map((name) => [
    name,
    withDifference(USUAL[name], packed[name] as Fields),
  ]);
  return withDifference(USUAL, { ...packed, ...Object.fromEntries(parts) });
}

function isRecord(value: unknown): boolean {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
