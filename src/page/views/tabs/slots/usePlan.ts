import { areLowest, countTransfers, planTransfers } from '../../../charts/slots/movePlan.ts';
import type { NodeSummary } from '../../../../model/protocol/Summary.ts';
import type { SlotTransfer } from '../../../../model/protocol/SlotMigration.ts';
import { isRunningMaster, useNodeFacts, type NodeFacts } from '../../../store/nodeFacts.ts';
import { moveSlotsLine, reshardLine } from '../../../store/console/operatorLines.ts';
import { useAtomicStart } from '../../../store/useAtomicStart.ts';
import { useSlotChoice, type SlotChoice } from './slotChoice.ts';
import { useSlotTables, type SlotTable } from './slotTable.ts';
import { useRun } from '../../../store/session/context.ts';

/** The planned slot migration. */
export interface MigrationPlan {
  readonly isAtomic: boolean;
  readonly target: number;
  /** The masters that can receive slots. */
  readonly masters: readonly number[];
  readonly transfers: readonly SlotTransfer[];
  readonly count: number;
  /** The command to run, or empty if there is nothing to do. */
  readonly argv: readonly string[];
  /** Whether a single `redis-cli --cluster` command performs the migration. */
  readonly isOneLine: boolean;
}

/** Returns the migration plan for the selected slots, or null while nothing is selected. */
export function usePlan(): MigrationPlan | null {
  const chosen = useSlotChoice((state) => state);
  const choice = useAtomicStart() === null ? { ...chosen, isAtomic: false } : chosen;
  const table = useSlotTables((tables) => tables.now);
  const cards = useRun((run) => run.summary?.nodes);
  const facts = useNodeFacts();
  const draft = cards === undefined || table === null ? null : draftOf(choice, table, cards, facts);
  if (draft === null) return null;
  return { ...draft, isAtomic: choice.isAtomic, count: countTransfers(draft.transfers) };
}

type Draft = Omit<MigrationPlan, 'count' | 'isAtomic'>;

function draftOf(
  { spans, target: wanted, isAtomic }: SlotChoice,
  table: SlotTable,
  cards: readonly NodeSummary[],
  facts: readonly NodeFacts[],
): Draft | null {
  const masters = [...facts.keys()].filter((node) => isRunningMaster(facts[node]));
  const first = cards[masters[0] ?? -1];
  if (first === undefined || spans.length === 0) return null;
  const target =
    wanted !== null && masters.includes(wanted)
      ? wanted
      : masterWithFewestSlots(masters, facts, table, spans[0]?.from ?? 0);
  const transfers = planTransfers(table.runs, spans, target);
  const source = cards[transfers[0]?.source ?? -1];
  const owner = cards[target];
  const isOneLine = !isAtomic && areLowest(table.byOwner, transfers);
  if (source === undefined || owner === undefined)
    return { target, masters, transfers, argv: [], isOneLine };
  const argv = isOneLine
    ? reshardLine(source, owner, countTransfers(transfers))
    : moveSlotsLine(first, owner, transfers, isAtomic);
  return { target, masters, transfers, argv, isOneLine };
}

/** Returns the master with the fewest slots, excluding the owner of the first selected slot. */
function masterWithFewestSlots(
  masters: readonly number[],
  facts: readonly NodeFacts[],
  { owners }: SlotTable,
  slot: number,
): number {
  const others = masters.filter((node) => node !== owners[slot]);
  const slotsOf = (node: number): number => facts[node]?.slots ?? 0;
  return others.toSorted((a, b) => slotsOf(a) - slotsOf(b))[0] ?? -1;
}
