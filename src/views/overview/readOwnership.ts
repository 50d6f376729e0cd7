/** Collects all the data that the slot ownership chart shows. */
import { isOut } from '../../analysis/headline/headlineNodes.ts';
import { PreviousOwners } from '../../charts/slots/PreviousOwners.ts';
import {
  countSlots,
  remainingTransfers,
  slotSegments,
  type SlotSegment,
} from '../../charts/slots/slotSegments.ts';
import type { SideView } from '../../protocol/SlotOwnership.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { SlotTransfer } from '../../protocol/SlotMigration.ts';
import type { NodeFacts } from '../../store/nodeFacts.ts';
import { runStore } from '../../store/run.ts';
import { traceStore } from '../../store/trace.ts';

export interface Migration {
  readonly remaining: readonly SlotTransfer[];
  readonly done: number;
  readonly total: number;
}

export interface Ownership {
  readonly segments: readonly SlotSegment[];
  /** Number of slots to which a new client could not write. */
  readonly unwritable: number;
  /** Number of slots that two masters claim. */
  readonly contested: number;
  readonly sides: readonly SideView[];
  readonly migration: Migration | null;
  /**
   * Slots that are stuck in migration: they are marked MIGRATING or IMPORTING, but no redis-cli job
   * is moving them.
   */
  readonly openSlots: readonly number[];
}

const previous = new PreviousOwners();
let readFor = '';

export function readOwnership(summary: RunSummary, nodes: readonly NodeFacts[]): Ownership {
  const { ranges = [], sides = [] } = summary.slots ?? {};
  const segments = segmentsOf(summary, nodes, previousOwners(summary.nowUs));
  const migration = migrationOf(summary);
  return {
    segments,
    unwritable: summary.availability.writes.reduce((sum, { slots }) => sum + slots, 0),
    contested: countSlots(ranges.filter(({ rival }) => rival >= 0)),
    sides,
    migration,
    openSlots: migration === null ? summary.openSlots.map(({ slot }) => slot) : [],
  };
}

export function segmentsOf(
  summary: RunSummary,
  nodes: readonly NodeFacts[],
  earlierOwners: ArrayLike<number>,
): readonly SlotSegment[] {
  return slotSegments(summary.slots?.ranges ?? [], {
    isRunning: (node) => !isOut(nodes[node]?.state ?? 0),
    isWritable: writableOwners(summary, nodes),
    previousOwners: earlierOwners,
  });
}

/**
 * Returns a predicate for whether a master's slots can be written. The summary names only one node
 * for each unavailable shard, so a master also counts if that shard has as many unwritable slots as
 * the master owns.
 */
function writableOwners(
  { availability, nodes: cards }: RunSummary,
  nodes: readonly NodeFacts[],
): (owner: number) => boolean {
  const { writes } = availability;
  const named = new Set(
    writes.map(({ node, reason }) => (reason === 'stuckMigration' ? -1 : node)),
  );
  const slotsOf = new Map(writes.map(({ shard, slots }) => [shard, slots]));
  return (owner) =>
    !named.has(owner) &&
    (slotsOf.get(cards[owner]?.shard ?? -1) ?? -1) < (nodes[owner]?.slots ?? 0);
}

function previousOwners(nowUs: number): ArrayLike<number> {
  const { list, epoch } = traceStore.getState();
  const wanted = `${runStore.getState().generation}/${epoch}`;
  if (wanted !== readFor) previous.reset();
  readFor = wanted;
  previous.readUntil(list.events, nowUs);
  return previous.owners;
}

function migrationOf({ operators }: RunSummary): Migration | null {
  const operator = operators.findLast(({ state }) => state !== 'ended');
  if (operator === undefined || operator.transfers.length === 0) return null;
  const { transfers, done } = operator;
  return { remaining: remainingTransfers(transfers, done), done, total: countSlots(transfers) };
}
