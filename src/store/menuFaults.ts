import type { FaultAction, FaultIcon } from '../protocol/faults/faults.table.ts';
import {
  FAULT_ACTION_SPECS,
  FAULT_ACTIONS,
  isWorthShowing,
  type FaultContext,
} from './faultActions.ts';

/** The icons of the faults that are rarely needed: those of the disk, the clock and DNS. */
const RARE: ReadonlySet<FaultIcon> = new Set(['disk', 'clock', 'name']);

/** Divides the faults on the selected nodes between a menu and its submenu. */
export function menuFaults(
  context: FaultContext,
): Readonly<Record<'common' | 'rare', readonly FaultAction[]>> {
  const shown = FAULT_ACTIONS.filter(
    (action) => action !== 'heal' && isWorthShowing(action, context),
  );
  const isRare = (action: FaultAction): boolean => RARE.has(FAULT_ACTION_SPECS[action].icon);
  return { common: shown.filter((action) => !isRare(action)), rare: shown.filter(isRare) };
}
