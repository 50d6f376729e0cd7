import { ChevronDown, ChevronUp, Lightbulb, RotateCcw, X } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import type { Challenge } from '../../formats/lessons/Challenge.ts';
import type { Lesson } from '../../formats/lessons/Lesson.ts';
import { runCount } from '../../formats/questions/Question.ts';
import { useT } from '../../i18n/useT.ts';
import { designQuestion } from '../../lessons/challenges/challengeRuns.ts';
import {
  checkSolution,
  restartChallenge,
  setDebriefOpen,
  showNextHint,
  useAttempt,
} from '../../store/challenge/playChallenge.ts';
import { useLesson } from '../../store/lesson/lesson.ts';
import { leaveLesson } from '../../store/lesson/playLesson.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { useLocalized } from '../labels/useLocalized.ts';
import { ActionRules } from './ActionRules.tsx';
import styles from './Challenge.module.css';
import { Debrief } from './Debrief.tsx';
import { Decisions } from './Decisions.tsx';
import { Goals } from './Goals.tsx';
import { challengeRecord } from '../../store/challenge/challengeRecords.ts';

/**
 * The bar above the Overview during a challenge: the task, its goals and rules, and the hints.
 *
 * @param headline the page's status headline, which is shown while a design's test run plays
 */
export function ChallengeBar({ headline }: { readonly headline: ReactNode }) {
  const t = useT();
  const localize = useLocalized();
  const lesson = useLesson(({ state, isComing }) => (isComing ? undefined : state?.lesson));
  const showsTestRun = useAttempt((attempt) => attempt.showsTestRun);
  const [foldedName, setFoldedName] = useState<string | null>(null);
  const isFolded = foldedName === lesson?.name;
  const challenge = lesson?.challenge;
  if (lesson === undefined || challenge === undefined) return null;
  return (
    <>
      <section className={styles.bar} aria-label={t('challenge.label')} data-testid="challenge">
        <header className={styles.head}>
          <h2>
            <span>{t(`challenge.level_${challenge.level}`)}</span> {localize(lesson.title)}{' '}
            <Solved lesson={lesson} />
          </h2>
          <Buttons lesson={lesson} challenge={challenge} />
          <IconButton
            label={t(isFolded ? 'challenge.unfold' : 'challenge.fold')}
            icon={isFolded ? <ChevronDown size={16} /> : <ChevronUp size={16} />}
            onClick={() => setFoldedName(isFolded ? null : lesson.name)}
          />
          <IconButton label={t('challenge.leave')} icon={<X size={16} />} onClick={leaveLesson} />
        </header>
        <Hints challenge={challenge} isFolded={isFolded} />
        {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll */}
        <div className={styles.body} tabIndex={0} hidden={isFolded}>
          <p className={styles.task}>{lesson.steps.map(({ text }) => localize(text))}</p>
          <Goals challenge={challenge} />
          {challenge.level === 'design' ? (
            <Decisions challenge={challenge} />
          ) : (
            <ActionRules lesson={lesson} challenge={challenge} />
          )}
        </div>
        <Debrief lesson={lesson} challenge={challenge} />
      </section>
      {showsTestRun && headline}
    </>
  );
}

/** Marks a challenge that the learner has solved, in this attempt or in an earlier one. */
function Solved({ lesson }: { readonly lesson: Lesson }) {
  const t = useT();
  const seed = useLesson(({ state }) => state?.seed ?? 0);
  const isSolved = useAttempt(() => challengeRecord(lesson, seed).solvedIn !== null);
  return isSolved && <small>{t('challenge.solvedEarlier')}</small>;
}

function Buttons({
  lesson,
  challenge,
}: {
  readonly lesson: Lesson;
  readonly challenge: Challenge;
}) {
  const t = useT();
  const { hintsShown, checking, checked, design } = useAttempt((attempt) => attempt);
  const of = challenge.hints.length;
  const isDesign = challenge.level === 'design';
  const progress = isDesign
    ? t('challenge.testing', {
        done: checking ?? 0,
        of: runCount(designQuestion(lesson, challenge, design)),
      })
    : t('lesson.working');
  return (
    <div className={styles.buttons}>
      {of > 0 && (
        <Button whyNot={hintsShown < of ? null : t('challenge.noHint')} onClick={showNextHint}>
          <Lightbulb size={14} aria-hidden />
          {t('challenge.hint', { at: hintsShown, of })}
        </Button>
      )}
      <Button onClick={() => void restartChallenge()}>
        <RotateCcw size={14} aria-hidden />
        {t('challenge.restart')}
      </Button>
      {checked !== null && (
        <Button onClick={() => setDebriefOpen(true)}>{t('challenge.debrief')}</Button>
      )}
      <Button look="strong" aria-busy={checking !== null} onClick={() => void checkSolution()}>
        {checking === null ? t(isDesign ? 'challenge.test' : 'challenge.check') : progress}
      </Button>
    </div>
  );
}

/** The hints that the learner has requested, with the newest first. A folded bar keeps only that one. */
function Hints({
  challenge,
  isFolded,
}: {
  readonly challenge: Challenge;
  readonly isFolded: boolean;
}) {
  const t = useT();
  const localize = useLocalized();
  const count = useAttempt(({ hintsShown }) => hintsShown);
  const shown = [...challenge.hints.slice(0, count).entries()]
    .slice(isFolded ? -1 : 0)
    .toReversed();
  return (
    <div className={styles.hints} aria-live="polite">
      {shown.map(([at, hint]) => (
        <p key={at}>
          <b>{t('challenge.hintNumber', { at: at + 1 })}</b> {localize(hint)}
        </p>
      ))}
    </div>
  );
}
