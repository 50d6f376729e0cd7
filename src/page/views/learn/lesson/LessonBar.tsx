import { ChevronLeft } from 'lucide-react';
import { useEffect, type ReactNode } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { coursePositionOf } from '../../../../content/lessons/courses.ts';
import {
  isAsked,
  isAtEnd,
  needsPrediction,
  type LessonState,
} from '../../../../content/lessons/LessonState.ts';
import { runNumberAt } from '../../../../content/lessons/stepNumbers.ts';
import { useLesson } from '../../../store/lesson/lesson.ts';
import { goToStep } from '../../../store/lesson/playLesson.ts';
import { useIsWorking } from '../../../store/lesson/working.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { Asked } from './Asked.tsx';
import { UserLessonTag } from '../../shared/labels/UserLessonTag.tsx';
import { InvitationHelp, OwnInvitation } from './Invitation.tsx';
import styles from './LessonBar.module.css';
import { listenForClicker } from './listenForClicker.ts';
import { MainButton } from './MainButton.tsx';
import { Ruler } from './Ruler.tsx';
import { Sentence } from './Sentence.tsx';
import { Feedback } from './PredictionResult.tsx';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { commonServer } from '../../../store/nodeServers.ts';
import { DEFAULT_SERVER, SERVER_LABELS } from '../../../../model/protocol/servers/serverNames.ts';
import { useRun, useWorkspace } from '../../../store/session/context.ts';
import { goBack } from '../../../store/lesson/turnStep.ts';

interface LessonBarProps {
  /** The page's top row. */
  readonly head: ReactNode;
  /** The page's status headline, which replaces the lesson's text while the learner experiments. */
  readonly headline: ReactNode;
}

/**
 * The parts of a lesson around its picture. The step's text is above it. Below it are what the
 * learner is asked to do, and one button that always continues.
 */
export function LessonBar({ head, headline }: LessonBarProps) {
  const workspace = useWorkspace();
  const t = useT();
  const state = useLesson((lesson) => lesson.state);
  const isAside = useLesson((lesson) => lesson.own === 'aside');
  const isBusy = useIsWorking();
  useEffect(() => listenForClicker(workspace), [workspace]);
  if (state === null) return <Coming head={head} />;
  return (
    <section
      className={styles.bar}
      aria-label={t('lesson.label')}
      data-step={state.at}
      data-state={activityOf(state, isBusy)}
    >
      {head}
      <div className={styles.top}>
        {isAside ? <div className={styles.headline}>{headline}</div> : <Sentence state={state} />}
      </div>
      <div className={styles.bottom}>
        {!isAside && <Asked state={state} />}
        {!isAside && <Feedback state={state} />}
        <MainButton state={state} />
      </div>
    </section>
  );
}

function activityOf(state: LessonState, isBusy: boolean): string {
  if (state.phase === 'moving') return 'moving';
  if (isBusy) return 'working';
  if (needsPrediction(state)) return 'question';
  return isAtEnd(state) && !isAsked(state) ? 'end' : 'waiting';
}

/**
 * A placeholder for the lesson bar, shown while the earlier steps are replayed to reach a later
 * step, which can take a few seconds.
 */
function Coming({ head }: Pick<LessonBarProps, 'head'>) {
  const t = useT();
  const coming = useLesson((lesson) => lesson.coming);
  return (
    <section className={styles.bar} aria-busy aria-label={t('lesson.label')}>
      {head}
      {coming !== null && (
        <div className={styles.top}>
          <p className={styles.sentence}>
            {t('lesson.coming', { at: coming.at + 1, of: coming.lesson.steps.length })}
          </p>
        </div>
      )}
    </section>
  );
}

/** The part of the top row that a lesson adds: its title, its steps and the playback speed. */
export function LessonControls() {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const state = useLesson((open) => open.state);
  const lesson = useLesson((open) => (open.state ?? open.coming)?.lesson);
  const server = useRun(commonServer);
  if (lesson === undefined) return null;
  const place = coursePositionOf(lesson);
  const run = state === null ? 1 : runNumberAt(lesson, state.at);
  return (
    <div className={styles.head}>
      {place !== null && (
        <span className={styles.course}>
          {t('lesson.place', {
            title: localize(place.course.title),
            at: place.at,
            of: place.course.lessons.length,
          })}
        </span>
      )}
      <h1 className={styles.title}>{localize(lesson.title)}</h1>
      <UserLessonTag />
      {server !== null && server !== DEFAULT_SERVER && (
        <span className={styles.tag} data-tag>
          {SERVER_LABELS[server]}
        </span>
      )}
      {run > 1 && (
        <span className={styles.tag} data-tag>
          {t('lesson.run', { run })}
        </span>
      )}
      {state !== null && <Steps state={state} />}
      {state !== null && state.at > 0 && (
        <IconButton
          label={t('lesson.back')}
          keys="PgUp"
          icon={<ChevronLeft size={16} />}
          onClick={() => void goBack(workspace)}
        />
      )}
      <Ruler />
      <span className={styles.room}>
        <InvitationHelp />
        <OwnInvitation />
      </span>
    </div>
  );
}

/**
 * Maximum number of lesson steps that are shown as progress dots. A longer lesson shows the step
 * number instead.
 */
const DOTS_MAX = 10;

function Steps({ state }: { readonly state: LessonState }) {
  const workspace = useWorkspace();
  const t = useT();
  const { lesson, at } = state;
  const of = lesson.steps.length;
  if (of > DOTS_MAX)
    return <span className={styles.count}>{t('lesson.steps', { at: at + 1, of })}</span>;
  return (
    <ol
      className={styles.dots}
      aria-label={t('lesson.steps', { at: at + 1, of: lesson.steps.length })}
    >
      {lesson.steps.map((_, place) => (
        <li key={place}>
          <button
            type="button"
            className={styles.dot}
            aria-label={t('lesson.steps', { at: place + 1, of: lesson.steps.length })}
            aria-current={place === at ? 'step' : undefined}
            data-past={place < at || undefined}
            disabled={place > at}
            onClick={() => void goToStep(workspace, place)}
          />
        </li>
      ))}
    </ol>
  );
}
