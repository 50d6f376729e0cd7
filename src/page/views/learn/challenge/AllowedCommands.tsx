import type { ActionChallenge } from '../../../../model/formats/lessons/Challenge.ts';
import { useT } from '../../shared/language/useT.ts';
import { FAULT_TYPES } from '../../../../model/protocol/faults/faults.table.ts';
import { behaviourOf } from '../../../store/behaviourOf.ts';
import { useRun } from '../../../store/session/context.ts';
import styles from './Challenge.module.css';

/** Lists the commands that the challenge allows and that apply to its deployment. */
export function AllowedCommands({ challenge }: { readonly challenge: ActionChallenge }) {
  const t = useT();
  const setup = useRun((run) => run.setup);
  const commands = challenge.allows.filter(
    (one) =>
      !FAULT_TYPES.some((type) => type === one) &&
      setup !== null &&
      behaviourOf(setup).canRun(one, setup),
  );
  if (commands.length === 0) return null;
  return (
    <p className={styles.allowed} data-testid="allowed-commands">
      {t('challenge.allowed', { commands: commands.join(t('runs.comma')) })}
    </p>
  );
}
