/**
 * Decides which replicas the lag chart lists. If there are only a few replicas, it lists them all.
 * Otherwise it picks the shards in the worst state and lists the worst replica of each.
 */

/** The states of a replication link, from the healthiest to the worst. */
const LINK_STATES = [
  'connected',
  'noReplica',
  'fullSync',
  'replicaPaused',
  'replicaDown',
  'linkDown',
  'masterPaused',
  'masterDown',
] as const;
export type LinkState = (typeof LINK_STATES)[number];

export interface LagRow {
  readonly shard: number;
  /** The replica's node index, or -1 if the shard has no replica. */
  readonly replica: number;
  readonly master: number;
  readonly state: LinkState;
  /** The age of the oldest write that the replica has not applied. */
  readonly lagUs: number;
}

const ROWS_MAX = 4;
/**
 * Minimum lag that affects the row order. Smaller lag fluctuates with every write and would keep
 * reordering the rows.
 */
const NOTABLE_US = 500_000;

/** @param all one row for each replica and for each shard without replicas, in shard order */
export function chooseLagRows(all: readonly LagRow[]): readonly LagRow[] {
  if (all.length <= ROWS_MAX) return all;
  const worstFirst = all.toSorted((a, b) => severity(b) - severity(a));
  const shards = new Set(all.map(({ shard }) => shard));
  if (shards.size === 1) return worstFirst.slice(0, ROWS_MAX);
  const worst = new Map<number, LagRow>();
  for (const row of worstFirst) if (!worst.has(row.shard)) worst.set(row.shard, row);
  const rows = [...worst.values()].slice(0, ROWS_MAX);
  return shards.size <= ROWS_MAX ? rows.toSorted((a, b) => a.shard - b.shard) : rows;
}

/**
 * Ranks a row of the replication lag chart by severity. A connected replica with significant lag is
 * worse than a shard without a replica, but better than a replica in a full sync.
 */
function severity({ state, lagUs }: LagRow): number {
  if (state !== 'connected' || lagUs < NOTABLE_US) return LINK_STATES.indexOf(state);
  const doublings = Math.floor(Math.log2(lagUs / NOTABLE_US));
  return LINK_STATES.indexOf('fullSync') - 1 / (2 + doublings);
}
