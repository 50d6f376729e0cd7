/** Collects all the data that the slot ownership chart shows. */
import { writableNodes } from '../../analysis/headline/service.ts';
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
  const isWritable = writableNodes({ summary, nodes, isCluster: true });
  const segments = segmentsOf(summary, nodes, previousOwners(summary.nowUs));
  const migration = migrationOf(summary);
  return {
    segments,
    unwritable: countSlots(ranges.filter(({ owner, rival }) => ![owner, rival].some(isWritable))),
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
    isWritable: writableNodes({ summary, nodes, isCluster: true }),
    previousOwners: earlierOwners,
  });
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
