/** The result of a test in the task column: the verdict, each goal's result, and the debrief. */
import type { TestedChallenge } from '../../../../model/formats/lessons/Challenge.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { translateCode, useT } from '../../shared/language/useT.ts';
import { PLAYING_S_MAX } from '../../../../content/lessons/challenges/judge.ts';
import { formatStep } from '../../../../content/lessons/formatStep.ts';
import { replaySolution, type CheckedSolution } from '../../../store/challenge/playChallenge.ts';
import { Button } from '../../../ui/Button.tsx';
import { HandInButton } from '../handIn/HandInButton.tsx';
import { describeInputError } from '../../shared/labels/describeInputError.ts';
import { formatMetric, useLanguage } from '../../shared/labels/useLocalized.ts';
import { MarkLabel } from '../marks/MarkLabel.tsx';
import styles from './Challenge.module.css';
import { Chronicle } from './Chronicle.tsx';
import { DesignResults } from './DesignResults.tsx';
import { Goals } from './Goals.tsx';
import { MissedGoal } from './MissedGoal.tsx';
import { useWorkspace } from '../../../store/session/context.ts';

interface CheckedProps {
  readonly challenge: TestedChallenge;
  readonly checked: CheckedSolution;
}

export function Verdict({ challenge, checked: { verdict, mark } }: CheckedProps) {
  const t = useT();
  if (!verdict.ok) {
    const { error } = verdict;
    const params = { seconds: PLAYING_S_MAX };
    return (
      <div className={styles.verdict} data-testid="verdict">
        <h3>{t('challenge.unchecked')}</h3>
        <p>{translateCode(`challenge.refused_${error.code}`, params, describeInputError(error))}</p>
      </div>
    );
  }
  const { isSolved, actions } = verdict.value;
  return (
    <div className={styles.verdict} data-testid="verdict" data-solved={isSolved}>
      <h3>{mark === null ? t('challenge.unsolved') : <MarkLabel mark={mark} />}</h3>
      {isSolved && <p>{t(targetKeyOf(actions, challenge.par))}</p>}
    </div>
  );
}

function targetKeyOf(used: number, target: number) {
  if (used === target) return 'challenge.atTarget';
  return used < target ? 'challenge.underTarget' : 'challenge.overTarget';
}

export function GoalResults({ challenge, checked: { verdict } }: CheckedProps) {
  if (!verdict.ok) return <Goals challenge={challenge} />;
  const { value } = verdict;
  if ('many' in value) return <DesignResults challenge={challenge} many={value.many} />;
  const details = (at: number) => {
    const goal = challenge.level === 'design' ? undefined : challenge.goals[at];
    const facts = value.goalFacts[at] ?? null;
    return goal && !value.goals[at] && <MissedGoal goal={goal} facts={facts} />;
  };
  return <Goals challenge={challenge} details={details} />;
}

/** The lesson of a solved challenge, what happened in the learner's run, and how to hand it in. */
export function Debrief({
  lesson,
  checked,
}: Pick<CheckedProps, 'checked'> & { readonly lesson: Lesson }) {
  const workspace = useWorkspace();
  const t = useT();
  const language = useLanguage();
  const { solution, verdict } = checked;
  if (!verdict.ok) return null;
  const { value } = verdict;
  const { knows } = lesson;
  return (
    <div className={styles.debrief} data-testid="debrief">
      {value.isSolved && knows !== undefined && (
        <p className={styles.knows}>
          {'facts' in value
            ? formatStep(knows, language, value.facts, formatMetric)
            : knows[language]}
        </p>
      )}
      {'facts' in value && 'inputs' in solution && (
        <Chronicle solution={solution} facts={value.facts} />
      )}
      <div className={styles.more}>
        {value.isSolved && 'inputs' in solution && (
          <Button onClick={() => void replaySolution(workspace, solution)}>
            {t('challenge.replay')}
          </Button>
        )}
        <HandInButton lesson={lesson} />
      </div>
    </div>
  );
}
