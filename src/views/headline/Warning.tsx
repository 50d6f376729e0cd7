import { useT } from '../../i18n/useT.ts';
import { giveTogether } from '../../store/actions.ts';
import { coverSide } from '../../store/layout.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { useRun } from '../../store/run.ts';
import { warningOf } from '../../analysis/headline/findings.ts';
import { Button } from '../../ui/Button.tsx';
import { describeLoss, describeWarning } from '../../sentences/safety/resilienceWords.ts';
import { HeadlineRow } from './HeadlineRow.tsx';

/**
 * Before any fault, warns that a single failure would stop writes, as shown by a what-if
 * simulation.
 */
export function Warning() {
  const t = useT();
  const report = useRun((run) => run.resilience);
  const risk = warningOf(report);
  if (risk === null || report === null || report === 'asked') return null;
  return (
    <HeadlineRow text={describeWarning(risk, report.masters, nameOf, t)}>
      <Button look="danger" onClick={() => void giveTogether(risk.inputs)}>
        {describeLoss(risk.place, nameOf, t)}
      </Button>
      <Button onClick={() => coverSide('safety')}>{t('safety.all')}</Button>
    </HeadlineRow>
  );
}
