/** Reads from the trace when each node last changed, and when writes were lost. */
import type {
  EarlyAssignment,
  ForgottenNode,
  NodeChange,
  RecentEvents,
  ReportedLoss,
} from '../../../model/protocol/RecentEvents.ts';
import type { TraceEvent, TraceKind } from '../../../model/protocol/Trace.ts';
import type { TracePast } from '../../../model/protocol/TracePast.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import type { WriteLossReason } from '../../../model/protocol/Writes.ts';
import type { World } from '../kernel/World.ts';
import { num } from './causes/activeFaults.ts';
import { readTrace } from './readTrace.ts';

/** These limits keep the summary small. The headline describes only the latest incident. */
const CHANGES_MAX = 64;
const LOSSES_MAX = 256;

const MEMBERSHIP: readonly TraceKind[] = ['node.forgotten', 'node.met', 'node.handshakeDone'];

class RecentEventsReader {
  readonly kinds = new Set<TraceKind>([
    'fault.kill',
    'fault.powerCut',
    'fault.pause',
    'fault.resume',
    'fault.heal',
    'node.exited',
    'node.crashed',
    'node.started',
    ...MEMBERSHIP,
    'repl.loaded',
    'role.master',
    'role.replica',
    'slots.lostKeys',
    'write.lost',
    'write.judged',
  ]);
  private readonly changes = new Map<NodeIndex, NodeChange>();
  private readonly losses: ReportedLoss[] = [];
  private earlyAssignment: EarlyAssignment | undefined;
  private forgotten: ForgottenNode | undefined;
  private lostEarlier = 0;
  private repairedAtUs = -1;
  private unsettledSinceUs = -1;
  private readonly fromUs: number;

  constructor(fromUs: number) {
    this.fromUs = fromUs;
  }

  take(event: TraceEvent): void {
    const { kind, node, atUs } = event;
    if (atUs < this.fromUs) return;
    if (kind === 'write.lost') return this.addLoss(event);
    if (kind === 'slots.lostKeys') return this.addLostKeys(event);
    if (MEMBERSHIP.includes(kind)) return this.noteMembership(event);
    if (kind === 'write.judged') return void (this.unsettledSinceUs = -1);
    const isRestart = kind === 'node.started' && this.changes.has(node);
    if (isRestart || kind === 'fault.resume' || kind === 'fault.heal') this.repairedAtUs = atUs;
    // The first start of a node is not an incident.
    if (kind === 'fault.heal' || (kind === 'node.started' && !isRestart)) return;
    if (this.unsettledSinceUs < 0) this.unsettledSinceUs = atUs;
    // A full sync can erase the last copy of a write, but it is not an incident either.
    if (kind === 'repl.loaded') return;
    this.changes.delete(node);
    this.changes.set(node, { node, atUs });
  }

  private addLoss(event: TraceEvent): void {
    const reason = event.facts['reason'] as WriteLossReason;
    const earliestUs = this.unsettledSinceUs < 0 ? event.atUs : this.unsettledSinceUs;
    const writes = num(event, 'writes');
    const shard = num(event, 'shard');
    this.losses.push({ atUs: event.atUs, writes, reason, shard, earliestUs });
    if (this.losses.length > LOSSES_MAX) this.lostEarlier += this.losses.shift()?.writes ?? 0;
  }

  private addLostKeys(event: TraceEvent): void {
    if (event.facts['reason'] !== 'setslot') return;
    const pair = { source: event.node, target: num(event, 'to') };
    const last = this.earlyAssignment;
    const earlier = last?.source === pair.source && last.target === pair.target ? last.keys : 0;
    this.earlyAssignment = { ...pair, keys: earlier + num(event, 'keys') };
  }

  private noteMembership(event: TraceEvent): void {
    const { kind, node, atUs } = event;
    const subject = num(event, 'subject');
    const last = this.forgotten?.node === subject ? this.forgotten : undefined;
    if (kind !== 'node.forgotten' && !last?.unknownTo.includes(node)) return;
    const unknownTo = last?.unknownTo.filter((other) => other !== node) ?? [];
    const relearnedBy = last?.relearnedBy.filter((other) => other !== node) ?? [];
    if (kind === 'node.forgotten') unknownTo.push(node);
    if (kind === 'node.met') relearnedBy.push(node);
    this.forgotten = { node: subject, unknownTo, relearnedBy, changedAtUs: atUs };
  }

  result(): RecentEvents {
    const { repairedAtUs, lostEarlier, unsettledSinceUs, earlyAssignment, forgotten } = this;
    const changes = [...this.changes.values()].slice(-CHANGES_MAX);
    return {
      changes,
      repairedAtUs,
      losses: [...this.losses],
      lostEarlier,
      unsettledSinceUs,
      ...(forgotten && { forgotten }),
      ...(earlyAssignment && { earlyAssignment }),
    };
  }
}

export function recentEvents(world: World, past: TracePast): RecentEvents {
  const fromUs = world.deployment.beganUs;
  const begin = (): RecentEventsReader => new RecentEventsReader(fromUs);
  const recent = readTrace(past, 'recent', world, `${fromUs}`, begin).result();
  if (recent.losses.length === 0 || !haveSlotsMoved(world)) return recent;
  return { ...recent, losses: recent.losses.map((loss) => ({ ...loss, shard: -1 })) };
}

/** A `write.lost` event names the shard in which a slot started. */
function haveSlotsMoved({ availability, clients: { slotShard } }: World): boolean {
  return availability.segments.some(
    ({ first, last, shard }) => slotShard[first] !== shard || slotShard[last] !== shard,
  );
}
