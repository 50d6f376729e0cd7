import type { ActionGoal } from '../../../../model/formats/lessons/Challenge.ts';
import { useT } from '../../shared/language/useT.ts';
import type { RunFacts } from '../../../../model/protocol/claims/RunFacts.ts';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import styles from './Challenge.module.css';
import { describeMissed } from './missed/describeMissed.ts';
import { useSession } from '../../../store/session/context.ts';

interface MissedGoalProps {
  readonly goal: ActionGoal;
  /** The facts by which the goal was judged, or null if its faults could not be applied. */
  readonly facts: RunFacts | null;
}

/** Says why a goal was missed, in the goal's own words if it has any. */
export function MissedGoal({ goal, facts }: MissedGoalProps) {
  const session = useSession();
  const t = useT();
  const localize = useLocalized();
  const own = goal.missed && [localize(goal.missed)];
  const sentences =
    facts === null
      ? [t('challenge.untested')]
      : (own ?? describeMissed(session, t, goal.isTrue, facts));
  return sentences.map((sentence) => (
    <p key={sentence} className={styles.missed}>
      {sentence}
    </p>
  ));
}
