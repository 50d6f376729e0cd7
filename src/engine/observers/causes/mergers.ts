/**
 * Detects two clusters that merged. Both clusters owned the slots, the newer epochs won, and the
 * losing masters became replicas.
 *
 * Unlike in a failover, the node that takes the slots was already a master before the nodes met,
 * and no slots were migrated to it. Source: redis 7.0.15, cluster.c, clusterUpdateSlotsConfigWith.
 */
import { NODES_MAX } from '../../../protocol/limits.ts';
import type { Merger } from '../../../protocol/Summary.ts';
import type { TraceEvent, TraceKind } from '../../../protocol/Trace.ts';
import type { TracePast } from '../../../protocol/TracePast.ts';
import type { NodeIndex } from '../../../protocol/WorldInput.ts';
import type { World } from '../../kernel/World.ts';
import { num } from './activeFaults.ts';
import { readTrace } from '../readTrace.ts';
import { isVoter } from '../../topology/identity.ts';

/**
 * If slots are taken over more than this many µs after the first takeover of a cluster merge, that
 * counts as a new merge.
 */
const MERGER_WINDOW_US = 60_000_000;

/** A key for an unordered pair of nodes. */
function pairOf(a: NodeIndex, b: NodeIndex): number {
  return Math.min(a, b) * 2 * NODES_MAX + Math.max(a, b);
}

class Mergers {
  readonly kinds = new Set<TraceKind>([
    'node.met',
    'node.handshakeDone',
    'role.master',
    'slot.migrating',
    'slots.owned',
    'slots.taken',
  ]);
  list: Merger[] = [];
  private readonly met = new Set<number>();
  /** Nodes that were promoted to replace their master. */
  private readonly promoted = new Set<NodeIndex>();
  /** Pairs of nodes between which slots are migrated or reassigned by a command. */
  private readonly given = new Set<number>();

  take(event: TraceEvent): void {
    const { kind, node } = event;
    if (kind === 'node.met' || kind === 'node.handshakeDone')
      this.met.add(pairOf(node, num(event, 'subject')));
    else if (kind === 'role.master') this.promoted.add(node);
    else if (kind === 'slot.migrating') this.given.add(pairOf(node, num(event, 'other')));
    else if (kind === 'slots.owned') this.given.add(pairOf(node, num(event, 'from')));
    else if (kind === 'slots.taken' && num(event, 'from') === node) this.onTaken(event);
  }

  private onTaken(event: TraceEvent): void {
    const { node: loser, atUs } = event;
    const winner = num(event, 'to');
    const pair = pairOf(loser, winner);
    if (this.promoted.has(winner) || this.given.has(pair) || !this.met.has(pair)) return;
    const last = this.list.at(-1);
    const isSame = last !== undefined && atUs - last.atUs < MERGER_WINDOW_US;
    const { losers, winners } = isSame ? last : { losers: [], winners: [] };
    const next = {
      atUs: isSame ? last.atUs : atUs,
      losers: [...new Set([...losers, loser])],
      winners: [...new Set([...winners, winner])],
    };
    this.list = [...(isSame ? this.list.slice(0, -1) : this.list), next];
  }
}

/** The most recent merge of two clusters, if a master has lost all its slots in it. */
export function lastMerger(world: World, past: TracePast): readonly Merger[] {
  return readTrace(past, 'mergers', world.traceSeq, '', () => new Mergers())
    .list.slice(-1)
    .map((merger) => ({ ...merger, losers: merger.losers.filter((node) => !isVoter(world, node)) }))
    .filter(({ losers }) => losers.length > 0);
}
