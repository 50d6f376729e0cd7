import { ChevronDown, ChevronUp } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type {
  ActionChallenge,
  TestedChallenge,
} from '../../../../model/formats/lessons/Challenge.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { useT } from '../../shared/language/useT.ts';
import {
  countUsed,
  restartChallenge,
  undoAction,
  useAttempt,
} from '../../../store/challenge/playChallenge.ts';
import { isTestShown, useShownTest } from '../../../store/challenge/shownTest.ts';
import { Button } from '../../../ui/Button.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { useIsNarrow } from '../../../ui/useMedia.ts';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { AllowedCommands } from './AllowedCommands.tsx';
import styles from './Challenge.module.css';
import { Goals } from './Goals.tsx';
import { TaskButtons } from './TaskButtons.tsx';
import { useFolded } from './useFolded.ts';
import { useShownCheck } from './useShownCheck.ts';
import { Debrief, GoalResults, Verdict } from './Verdict.tsx';
import { useRun, useWorkspace } from '../../../store/session/context.ts';

interface TaskProps<Kind = TestedChallenge> {
  readonly lesson: Lesson;
  readonly challenge: Kind;
}

/** The column beside a challenge's main area: its task, goals and hints, and the test's verdict. */
export function TaskColumn({ lesson, challenge }: TaskProps) {
  const t = useT();
  const localize = useLocalized();
  const isNarrow = useIsNarrow();
  const checked = useShownCheck();
  const isTest = useShownTest(isTestShown);
  const hintsShown = useAttempt((attempt) => attempt.hintsShown);
  const [isFolded, setFolded] = useFolded(`${hintsShown} ${isTest} ${checked !== null}`);
  const body = useRef<HTMLDivElement>(null);
  useEffect(() => {
    body.current?.scrollTo({ top: 0 });
  }, [checked, isTest]);
  // The verdict takes the place of the task, which returns when the learner continues.
  const hasTask =
    challenge.level === 'design' ? checked === null : !isTest || (!checked && !isNarrow);
  return (
    <section className={styles.column} aria-label={t('challenge.label')} data-testid="challenge">
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll */}
      <div ref={body} className={styles.body} tabIndex={0} data-test={isTest || undefined}>
        <header className={styles.head}>
          <h2>{localize(lesson.title)}</h2>
          {isNarrow && (
            <IconButton
              label={t(isFolded ? 'challenge.unfold' : 'challenge.fold')}
              icon={isFolded ? <ChevronDown size={16} /> : <ChevronUp size={16} />}
              onClick={() => setFolded(!isFolded)}
            />
          )}
        </header>
        <div className={styles.parts} hidden={isFolded}>
          {hasTask && (
            <p className={styles.task}>{lesson.steps.map(({ text }) => localize(text))}</p>
          )}
          <div aria-live="polite" className={styles.status}>
            {checked !== null && <Verdict challenge={challenge} checked={checked} />}
          </div>
          {checked ? <GoalResults {...{ challenge, checked }} /> : <Goals challenge={challenge} />}
          {challenge.level === 'design' ? (
            <Changes lesson={lesson} challenge={challenge} />
          ) : (
            <Actions lesson={lesson} challenge={challenge} />
          )}
          {checked !== null && <Debrief {...{ lesson, challenge, checked }} />}
          {!isTest && <Hints challenge={challenge} count={hintsShown} />}
        </div>
      </div>
      <TaskButtons lesson={lesson} challenge={challenge} />
    </section>
  );
}

function Actions({ lesson, challenge }: TaskProps<ActionChallenge>) {
  const workspace = useWorkspace();
  const t = useT();
  const isNarrow = useIsNarrow();
  const phase = useShownTest((test) => test.phase);
  const tested = useAttempt(({ checked }) =>
    checked?.verdict.ok ? checked.verdict.value.actions : null,
  );
  const own = useRun(() => countUsed(workspace, lesson));
  // The run of a test can have a goal's faults, which are not the learner's actions.
  const used = phase === 'none' ? own : (tested ?? own);
  return (
    <>
      <div className={styles.count}>
        <p>{t('challenge.actions', { used, target: challenge.par })}</p>
        <div className={styles.more}>
          {' '}
          {phase === 'none' && used > 0 && (
            <Button onClick={() => void undoAction(workspace)}>{t('challenge.undo')}</Button>
          )}
          {phase !== 'playing' && used > 0 && <Restart />}
        </div>
      </div>
      {isNarrow && phase === 'none' && <AllowedCommands challenge={challenge} />}
    </>
  );
}

function Changes({ lesson, challenge }: TaskProps) {
  const workspace = useWorkspace();
  const t = useT();
  const used = useAttempt(() => countUsed(workspace, lesson));
  return (
    <div className={styles.count}>
      <p>{t('challenge.changes', { used, target: challenge.par })}</p>
      {used > 0 && <Restart />}
    </div>
  );
}

function Restart() {
  const workspace = useWorkspace();
  const t = useT();
  return <Button onClick={() => void restartChallenge(workspace)}>{t('challenge.restart')}</Button>;
}

/** The hints that the learner has requested. A new one is scrolled into view. */
function Hints({
  challenge,
  count,
}: {
  readonly challenge: TestedChallenge;
  readonly count: number;
}) {
  const t = useT();
  const localize = useLocalized();
  const list = useRef<HTMLDivElement>(null);
  const seen = useRef(count);
  useEffect(() => {
    if (count === seen.current + 1)
      list.current?.lastElementChild?.scrollIntoView({ block: 'nearest' });
    seen.current = count;
  }, [count]);
  return (
    <div ref={list} className={styles.hints} aria-live="polite">
      {challenge.hints.slice(0, count).map((hint, at) => (
        <p key={at}>
          <b>{t('challenge.hintNumber', { at: at + 1 })}</b> {localize(hint)}
        </p>
      ))}
    </div>
  );
}
