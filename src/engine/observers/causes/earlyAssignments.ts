/** Finds the keys that were deleted because an operator assigned their slot before migrating them. */
import type { EarlyAssignment } from '../../../protocol/RecentEvents.ts';
import type { TraceEvent, TraceKind } from '../../../protocol/Trace.ts';
import type { TracePast } from '../../../protocol/TracePast.ts';
import type { NodeIndex } from '../../../protocol/WorldInput.ts';
import type { World } from '../../kernel/World.ts';
import { readTrace } from '../readTrace.ts';
import { num } from './activeFaults.ts';

class EarlyAssignments {
  readonly kinds = new Set<TraceKind>(['slots.owned', 'slots.lostKeys']);
  latest: EarlyAssignment | undefined;
  /** For each node whose latest slots came from CLUSTER SETSLOT, the masters that it took slots from. */
  private readonly sources = new Map<NodeIndex, Set<NodeIndex>>();

  take(event: TraceEvent): void {
    const { kind, node, facts } = event;
    if (kind === 'slots.lostKeys') this.onLostKeys(node, num(event, 'to'), num(event, 'keys'));
    else if (facts['command'] === undefined) this.sources.delete(node);
    else this.sources.set(node, (this.sources.get(node) ?? new Set()).add(num(event, 'from')));
  }

  private onLostKeys(source: NodeIndex, target: NodeIndex, keys: number): void {
    if (this.sources.get(target)?.has(source) !== true) return;
    const { latest } = this;
    const earlier = latest?.source === source && latest.target === target ? latest.keys : 0;
    this.latest = { source, target, keys: earlier + keys };
  }
}

export function findEarlyAssignment(world: World, past: TracePast): EarlyAssignment | undefined {
  return readTrace(past, 'earlyAssignments', world.traceSeq, '', () => new EarlyAssignments())
    .latest;
}
