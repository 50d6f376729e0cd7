import { worstSingleFailure } from '../../../analysis/runs/headline/predictions.ts';
import { useT } from '../shared/language/useT.ts';
import { giveTogether } from '../../store/actions.ts';
import { EMBEDDING } from '../../store/embedding.ts';
import { openDialog } from '../../store/layout.ts';
import {
  describeLoss,
  describeWarning,
} from '../../../text/sentences/resilience/resilienceWords.ts';
import { Action } from './Action.ts';
import { HeadlineRow } from './HeadlineRow.tsx';
import { useRun, useSession } from '../../store/session/context.ts';
import { namesOf } from '../../store/nodeNames.ts';

/**
 * Before any fault, warns that a single failure would stop writes, as shown by a what-if
 * simulation.
 */
export function Warning() {
  const session = useSession();
  const t = useT();
  const report = useRun((run) => run.resilience);
  const risk = worstSingleFailure(report);
  if (risk === null || report === null || report === 'asked') return null;
  return (
    <HeadlineRow text={describeWarning(risk, report.masters, namesOf(session), t)}>
      <Action
        rank="suggested"
        look="danger"
        label={describeLoss(risk.place, namesOf(session), t)}
        onSelect={() => void giveTogether(session, risk.inputs)}
      />
      {EMBEDDING === null && (
        <Action rank="explanation" label={t('safety.all')} onSelect={() => openDialog('test')} />
      )}
    </HeadlineRow>
  );
}
