import { startJob } from '../../../store/console/backgroundJob.ts';
import { selectSlot } from '../../../store/selection.ts';
import { forgetChoice } from './slotChoice.ts';
import type { Plan } from './usePlan.ts';

/** Starts the redis-cli command of a planned slot migration, then clears the slot selection. */
export async function carryOut({ argv, count }: Plan): Promise<void> {
  if (count === 0 || !(await startJob(0, argv))) return;
  forgetChoice();
  selectSlot(null);
}
