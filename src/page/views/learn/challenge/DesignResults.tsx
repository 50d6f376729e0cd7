import type { ManyRuns } from '../../../../analysis/runs/experiments/ManyRuns.ts';
import type { TestedChallenge } from '../../../../model/formats/lessons/Challenge.ts';
import { useT } from '../../shared/language/useT.ts';
import { decidedGoals } from '../../../../content/lessons/challenges/designResults.ts';
import { describeInvalid } from '../../../../text/sentences/manyRuns/describeAnswer.ts';
import { playWorstRun, usePlayedGoal } from '../../../store/challenge/playDesign.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './Challenge.module.css';
import { describeDesignResult } from './describeDesignResult.ts';
import { Goals } from './Goals.tsx';
import { useWorkspace } from '../../../store/session/context.ts';

interface DesignResultsProps {
  readonly challenge: TestedChallenge;
  readonly many: ManyRuns;
}

/** Shows how a design did against each goal, and plays the worst run of each. */
export function DesignResults({ challenge, many }: DesignResultsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const played = usePlayedGoal();
  const met = decidedGoals(many);
  const details = (goal: number) => (
    <p className={styles.measured}>
      {describeDesignResult(t, many, goal)}{' '}
      {(!met[goal] || met.every(Boolean)) && (
        <Button onClick={() => void playWorstRun(workspace, many, goal)}>
          {t(goal === played ? 'design.playAgain' : 'design.play')}
        </Button>
      )}
    </p>
  );
  return (
    <>
      {describeInvalid(t, { many, search: null }).map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      <Goals challenge={challenge} details={details} />
    </>
  );
}
