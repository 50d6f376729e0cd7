/** The lines that stand for a step in a list. */
import { viewOf } from '../../../content/lessons/editing/editPicture.ts';
import { revealingStepOf } from '../../../content/lessons/editing/editQuestions.ts';
import type { Outline } from '../../../content/lessons/editing/Outline.ts';
import { formatClock, formatDuration } from '../../../model/base/formatTime.ts';
import { SUGGESTED_TEXT } from '../../../model/formats/lessons/placeholders.ts';
import { shownAt } from '../../../model/formats/lessons/stepParts.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import { momentLabel } from '../../../text/sentences/moments/momentLabel.ts';
import { meshTabOf } from '../../store/meshTab.ts';
import type { T } from '../shared/language/useT.ts';
import { viewName } from './StepHead.tsx';
import type { RunSession } from '../../store/session/session.ts';

/** A step that stops this soon after its moment has the moment's name. */
const NOTICEABLE_US = 50_000;

interface StepLines {
  readonly heading: string;
  /** Whether the heading is the author's caption, and not the name of the step's moment. */
  readonly isWritten: boolean;
  readonly details: string;
}

export function describeStep(
  session: RunSession,
  outline: Outline,
  at: number,
  language: keyof LocalizedText,
  t: T,
): StepLines {
  const { lesson } = outline;
  const step = lesson.steps[at];
  const text = step?.text[language] ?? '';
  const isSuggested = text === SUGGESTED_TEXT[language];
  const isWritten = !isSuggested && text !== '';
  const when = describeTime(outline, at, t);
  const revealing = revealingStepOf(lesson.steps, at) + 1;
  const asks = t(revealing > 0 ? 'lessonEditor.asks' : 'lessonEditor.asksOnly', {
    step: revealing,
  });
  const details = [
    viewName(viewOf(shownAt(lesson, at)), t, meshTabOf(session.workspace, session.state)),
    step?.prediction && asks,
    step?.reveals && t('lessonEditor.reveals'),
    isSuggested ? t('lessonEditor.suggested') : when,
  ];
  return {
    heading: isWritten ? text : (isSuggested && when) || t('lessonEditor.noCaption'),
    isWritten,
    details: details.filter(Boolean).join(' · '),
  };
}

function describeTime({ lesson, timings }: Outline, at: number, t: T): string {
  const timing = timings[at];
  if (timing?.atUs === null) return t('lessonEditor.missing');
  if (!timing?.moment) return '';
  const moment = momentLabel(timing.moment, t);
  const offsetUs = lesson.steps[at]?.moment?.offsetUs ?? 0;
  if (offsetUs < 0) return t('lessonEditor.before', { moment });
  if (offsetUs < NOTICEABLE_US) return moment;
  if (timing.moment.kind === 'start')
    return t('lessonEditor.runAt', { time: formatClock(offsetUs, 100_000) });
  return t('lessonEditor.after', { moment, time: formatDuration(offsetUs) });
}
