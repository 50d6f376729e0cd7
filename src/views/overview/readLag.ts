/** Collects the rows of the replication lag chart, and the samples for each row. */
import {
  chooseLagRows,
  type LagRow,
  type LinkState,
} from '../../charts/replication/chooseLagRows.ts';
import type { LagSample } from '../../charts/replication/lagPaths.ts';
import { bucketRange } from '../../charts/series/layoutSeries.ts';
import { ENDED, NodeField, ProcessState, ReplLink } from '../../protocol/Frame.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import { frames } from '../../store/link/link.ts';
import type { NodeFacts } from '../../store/nodeFacts.ts';
import { hasReplicas } from '../runData/hasReplicas.ts';
import { lagSeries } from '../runData/lagSamples.ts';
import { LAG_SPAN_US, LagField } from '../../protocol/LagSnapshot.ts';

export interface ShownRow extends Omit<LagRow, 'lagUs'> {
  readonly letter: string;
  /**
   * The nodes whose samples this row draws. The row of a shard without replicas keeps showing the
   * history of its former replicas.
   */
  readonly nodes: readonly number[];
  /** Whether a `replica.slow` fault delays the row's replica. */
  readonly isSlowed: boolean;
}

export interface LagRows {
  readonly rows: readonly ShownRow[];
  /** The number of shards that have no row in the chart. */
  readonly omitted: number;
  readonly hasReplicas: boolean;
}

export function readLag(summary: RunSummary, nodes: readonly NodeFacts[]): LagRows {
  const all = allRows(summary, nodes);
  const rows = chooseLagRows(all).map(({ lagUs: _lagUs, ...row }) => {
    const { letter = '', nodes: members = [] } = summary.shards[row.shard] ?? {};
    const isSlowed = summary.nodeFaults.some(
      ({ type, node }) => type === 'replica.slow' && node === row.replica,
    );
    return { ...row, letter, nodes: row.replica < 0 ? members : [row.replica], isSlowed };
  });
  const shardsOf = (some: readonly Pick<LagRow, 'shard'>[]): number =>
    new Set(some.map(({ shard }) => shard)).size;
  return {
    rows,
    omitted: shardsOf(all) - shardsOf(rows),
    hasReplicas: hasReplicas(summary, nodes),
  };
}

function allRows(summary: RunSummary, nodes: readonly NodeFacts[]): readonly LagRow[] {
  const replicas = nodes.flatMap(({ isMaster, isSentinel, master }, replica): LagRow[] => {
    if (isMaster || isSentinel) return [];
    // Use the shard of the replica's current master, because replica migration can move a replica
    // to a master in another shard.
    const shard = summary.nodes[master < 0 ? replica : master]?.shard ?? -1;
    const lagUs = frames.latest?.nodes[replica * NodeField.size + NodeField.lagUs] ?? 0;
    return [{ shard, replica, master, lagUs, state: stateOf(nodes, replica) }];
  });
  const replicated = new Set(replicas.map(({ shard }) => shard));
  const hasData = (node: number): boolean =>
    nodes[node]?.isMaster === true && (summary.slots === undefined || nodes[node].slots > 0);
  const alone = summary.shards
    .filter((shard) => !replicated.has(shard.index) && shard.nodes.some(hasData))
    .map(({ index }): LagRow => ({
      shard: index,
      replica: -1,
      master: -1,
      lagUs: 0,
      state: 'noReplica',
    }));
  return [...replicas, ...alone].toSorted((a, b) => a.shard - b.shard);
}

function stateOf(nodes: readonly NodeFacts[], replica: number): LinkState {
  const { state, master, replLink } = nodes[replica] as NodeFacts;
  const masterState = nodes[master]?.state;
  if (ENDED.includes(state)) return 'replicaDown';
  if (ENDED.includes(masterState)) return 'masterDown';
  if (state === ProcessState.paused) return 'replicaPaused';
  if (masterState === ProcessState.paused) return 'masterPaused';
  if (replLink === ReplLink.sync) return 'fullSync';
  return replLink === ReplLink.connected ? 'connected' : 'linkDown';
}

/** Returns the highest lag among the given nodes at each sample time in the chart's range. */
export function lagSamplesOf(nodes: readonly number[], nowUs: number): readonly LagSample[] {
  const all = nodes.flatMap((node) => lagSeries(node) ?? []);
  const [any] = all;
  if (any === undefined) return [];
  const [first, last] = bucketRange(any, { nowUs, spanUs: LAG_SPAN_US });
  const samples: LagSample[] = [];
  for (let bucket = first + 1; bucket <= last; bucket++) {
    if (Number.isNaN(any.at(bucket, LagField.isFullSync))) continue;
    const known = all.map((one) => one.at(bucket, LagField.ageUs)).filter((one) => one >= 0);
    samples.push({
      atUs: bucket * any.stepUs,
      lagUs: known.length === 0 ? Number.NaN : Math.max(...known),
      isFullSync: all.some((one) => one.at(bucket, LagField.isFullSync) === 1),
    });
  }
  return samples;
}
