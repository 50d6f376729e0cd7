import { useEffect, useRef, useState } from 'react';
import type {
  AtomicMigrationView,
  OpenSlot,
  OperatorView,
} from '../../../../model/protocol/SlotMigration.ts';
import { useSelection } from '../../../store/selection.ts';
import { useRun } from '../../../store/session/context.ts';

/** The slots that are migrating or are stuck in migration. */
export interface SlotMoves {
  /** The running `redis-cli --cluster` job, or else the last job that migrated slots. */
  readonly operator: OperatorView | null;
  readonly isAtWork: boolean;
  readonly open: readonly OpenSlot[];
  /** The open slot to show in detail. During a fast migration it changes twice a second. */
  readonly shown: OpenSlot | null;
  readonly atomic: readonly AtomicMigrationView[];
}

const CHANGE_MS = 500;
/**
 * How long the detail view shows a migrating slot that contains keys. Most slots are empty, so the
 * more interesting slots with keys stay on screen for longer.
 */
const FULL_MS = 1_200;
const NONE: readonly never[] = [];

export function useMoves(): SlotMoves {
  const operators = useRun((run) => run.summary?.operators) ?? NONE;
  const open = useRun((run) => run.summary?.openSlots) ?? NONE;
  const atomic = useRun((run) => run.summary?.atomicMigrations) ?? NONE;
  const selected = useSelection((selection) => selection.slot);
  const operator = operators.at(-1) ?? null;
  const isAtWork = operator !== null && operator.state !== 'ended';
  const wanted = open.find(({ slot }) => slot === selected) ?? open[0] ?? null;
  const shown = useShown(wanted, open, operator?.state === 'running');
  return { operator, isAtWork, open, shown, atomic };
}

/**
 * Returns the open slot to show in the detail view. While a redis-cli job is running, the previous
 * slot stays on screen until the next one opens.
 */
function useShown(
  wanted: OpenSlot | null,
  open: readonly OpenSlot[],
  isRunning: boolean,
): OpenSlot | null {
  const [shown, show] = useState(wanted);
  const changedMs = useRef(0);
  const isSame = wanted?.slot === shown?.slot;
  const hasKeys = shown?.sides.some(({ keyCount }) => keyCount > 0) === true && isRunning;
  useEffect(() => {
    if (wanted === null && isRunning) return undefined;
    const stayMs = hasKeys ? FULL_MS : CHANGE_MS;
    const waitMs = isSame ? 0 : Math.max(0, changedMs.current + stayMs - performance.now());
    const timer = setTimeout(() => {
      if (!isSame) changedMs.current = performance.now();
      show(wanted);
    }, waitMs);
    return () => clearTimeout(timer);
  }, [wanted, isRunning, isSame, hasKeys]);
  return open.find(({ slot }) => slot === shown?.slot) ?? shown;
}
