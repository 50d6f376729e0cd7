import { formatClock } from '../../../model/base/formatTime.ts';
import { useT } from '../shared/language/useT.ts';
import { describeFactor, describeFault } from '../../../text/sentences/diagnosis/diagnosisWords.ts';
import { isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { upcomingFault } from './useHeadline.ts';
import { useRun } from '../../store/session/context.ts';

/**
 * Names the next recorded fault of a paused run, such as one that was opened from a shared link. A
 * lesson does not reveal its faults in advance.
 */
export function UpcomingFault() {
  const t = useT();
  const nameOf = useNameOf();
  const next = useRun((run) => (run.transport.playing ? null : upcomingFault(run)));
  const isInLesson = useLesson(isLessonOpen);
  if (next === null || isInLesson) return null;
  const { atUs, input } = next;
  const name = 'node' in input ? nameOf(input.node) : '';
  const fault =
    describeFault(input, name, nameOf, t) ??
    describeFactor({ kind: 'action', atUs, inputs: [input] }, nameOf, t);
  return <span>{t('headline.upcoming', { time: formatClock(atUs, 100_000), fault })}</span>;
}
