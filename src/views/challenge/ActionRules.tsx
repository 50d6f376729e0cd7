import type { ActionChallenge } from '../../formats/lessons/Challenge.ts';
import type { Lesson } from '../../formats/lessons/Lesson.ts';
import { useT, type T } from '../../i18n/useT.ts';
import { countActions } from '../../lessons/challenges/allowedActions.ts';
import { settlesS } from '../../lessons/challenges/challengeRuns.ts';
import { ownInputs } from '../../store/challenge/playChallenge.ts';
import { FAULT_ACTION_SPECS, FAULT_ACTIONS } from '../../store/faultActions.ts';
import { inputsOfBranch, useRun } from '../../store/run.ts';
import styles from './Challenge.module.css';

interface ActionRulesProps {
  readonly lesson: Lesson;
  readonly challenge: ActionChallenge;
}

/** Lists the allowed actions, counts the learner's actions, and says how the check works. */
export function ActionRules({ lesson, challenge }: ActionRulesProps) {
  const t = useT();
  const count = useRun(({ transport }) =>
    countActions(ownInputs(lesson, inputsOfBranch(), transport.nowUs)),
  );
  const actions = challenge.allows.map((one) => nameOf(t, one)).join(t('runs.comma'));
  return (
    <p className={styles.rules}>
      <b>{t('challenge.actions', { used: count, par: challenge.par })}</b>{' '}
      {t('challenge.allowed', { actions })}{' '}
      {t('challenge.settles', { seconds: settlesS(challenge) })}
    </p>
  );
}

/** Names a fault as its menu item does. A command keeps its own name. */
function nameOf(t: T, allowed: string): string {
  if (allowed === 'node.pause') return t('challenge.pauseNode');
  if (allowed === 'link.cut') return t('faults.partitionShort');
  const action = FAULT_ACTIONS.find((one) => FAULT_ACTION_SPECS[one].type === allowed);
  return action === undefined ? allowed : t(`fault.name_${action}`);
}
