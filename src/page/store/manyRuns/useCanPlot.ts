import { isBreaking } from '../../../analysis/runs/headline/faultKindIn.ts';
import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import { canRepeat } from '../behaviourOf.ts';
import { EMBEDDING } from '../embedding.ts';
import { isLessonOpen, useLesson } from '../lesson/lesson.ts';
import { useRun, useSession } from '../session/context.ts';

/**
 * Whether the page may offer to plot the open run. It loads the code of those offers only then. A plot
 * could reveal an exercise's answer.
 *
 * @param faults `past` counts only the faults that have already happened
 */
export function useCanPlot(faults: 'past' | 'any'): boolean {
  const session = useSession();
  const hasFault = useRun((run) => {
    const untilUs = faults === 'past' ? run.transport.nowUs : Infinity;
    if (run.summary === null || !canRepeat(run)) return false;
    // A command such as SHUTDOWN is not a fault, but can cause a failover.
    const hasFailover = failoversOf(run.summary).some(({ isForced }) => !isForced);
    return (
      hasFailover || session.inputs.some(({ atUs, input }) => atUs <= untilUs && isBreaking(input))
    );
  });
  return !useLesson(isLessonOpen) && hasFault && EMBEDDING === null;
}
