import { startJob } from '../../../store/console/backgroundJob.ts';
import { offersOperations } from '../../../store/offersOperations.ts';
import { startOperation } from '../../../store/operations.ts';
import { selectSlot } from '../../../store/selection.ts';
import { forgetChoice } from './slotChoice.ts';
import type { MigrationPlan } from './usePlan.ts';
import type { RunSession } from '../../../store/session/session.ts';

/**
 * Starts a planned slot migration, then clears the slot selection. In lessons and challenges without
 * operations it runs the redis-cli command, because their rules name commands.
 */
export async function carryOut(
  session: RunSession,
  { argv, count, target, transfers, isAtomic }: MigrationPlan,
): Promise<void> {
  if (count === 0) return;
  const ranges = transfers.map(({ first, last }) => [first, last] as const);
  const hasStarted = offersOperations(session.workspace)
    ? await startOperation(session, {
        kind: 'moveSlots',
        master: target,
        ranges,
        ...(isAtomic && { isAtomic }),
      })
    : await startJob(session, 0, argv);
  if (!hasStarted) return;
  forgetChoice(session);
  selectSlot(session, null);
}
