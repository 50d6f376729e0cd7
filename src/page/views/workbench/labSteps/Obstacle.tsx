import { useShallow } from 'zustand/react/shallow';
import { bidiIsolate } from '../../../../model/base/bidiIsolate.ts';
import { useT } from '../../shared/language/useT.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { RunbookLink } from '../RunbookLink.tsx';
import { listRisks } from './listRisks.ts';
import { StepLines } from '../steps/StepLines.tsx';
import { useRun } from '../../../store/session/context.ts';
import styles from './LabSteps.module.css';

/** How much a stuck learner has asked for. */
export type Help = 'none' | 'reason' | 'lines';

/** Says why the current step is not ticked. It follows the state while it is shown. */
export function Obstacle({ help }: { readonly help: Help }) {
  const t = useT();
  const nameOf = useNameOf();
  const obstacle = useRun(useShallow(({ summary }) => summary?.progress?.obstacle));
  if (!obstacle) return null;
  const { reason, node = -1, other = -1, key = '', lines, ...counts } = obstacle;
  const names = { node: nameOf(node), other: nameOf(other), key: bidiIsolate(key) };
  return (
    <>
      <p key={help} ref={reveal} className={styles.reason}>
        {t(`labSteps.reason_${reason}`, { ...names, ...counts })}
      </p>
      {help === 'lines' && lines.includes('$PASSWORD') && <p>{t('labSteps.password')}</p>}
      {help === 'lines' &&
        listRisks(obstacle).map(({ kind, runbook }) => (
          <p key={kind} className={styles.prose}>
            {t(`labSteps.risk_${kind}`)} {runbook && <RunbookLink runbook={runbook} />}
          </p>
        ))}
      {help === 'lines' && lines !== '' && <StepLines text={lines} />}
    </>
  );
}

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}
