import { startJob } from '../../store/console/backgroundJob.ts';
import { selectSlot } from '../../store/selection.ts';
import { forgetChoice } from './slotChoice.ts';
import type { Plan } from './usePlan.ts';

/** Runs the plan's command and then clears the selection. */
export async function carryOut({ argv, count }: Plan): Promise<void> {
  if (count === 0 || !(await startJob(0, argv))) return;
  forgetChoice();
  selectSlot(null);
}
