import { useEffect, useRef, useState } from 'react';
import type { OpenSlot, OperatorView } from '../../protocol/SlotMigration.ts';
import { useRun } from '../../store/run.ts';
import { useSelection } from '../../store/selection.ts';

/** The slots that move now, or were left on their way. */
export interface Moves {
  /** The program at work, else the last that moved slots. */
  readonly operator: OperatorView | null;
  readonly isAtWork: boolean;
  readonly open: readonly OpenSlot[];
  /** The one to tell of; at speed it is another one twice a second. */
  readonly shown: OpenSlot | null;
}

const CHANGE_MS = 500;
/** Most slots are empty: one with keys is worth a longer look. */
const FULL_MS = 1_200;
const NOBODY: readonly never[] = [];

export function useMoves(): Moves {
  const operators = useRun((run) => run.summary?.operators) ?? NOBODY;
  const open = useRun((run) => run.summary?.openSlots) ?? NOBODY;
  const selected = useSelection((selection) => selection.slot);
  const operator = operators.at(-1) ?? null;
  const isAtWork = operator !== null && operator.state !== 'ended';
  const wanted = open.find(({ slot }) => slot === selected) ?? open[0] ?? null;
  return { operator, isAtWork, open, shown: useShown(wanted, open, operator?.state === 'running') };
}

/** Between two slots the former stays, while the program runs. */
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
