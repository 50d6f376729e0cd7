import { useT } from '../../shared/language/useT.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { setWorkload } from '../../../store/actions.ts';
import { isClusterRun } from '../../../store/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { behaviourTexts, pathText } from './behaviourTexts.ts';
import styles from './Clients.module.css';
import { workloadWith } from '../../../store/presentWorkload.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/**
 * Shows which client library the simulated clients imitate and which master the Sentinels directed
 * them to. It also offers the option of connecting to a fixed address.
 */
export function ClientBehaviour() {
  const session = useSession();
  const t = useT();
  const isCluster = useRun(isClusterRun);
  const behaviour = useRun(({ summary }) =>
    summary === null ? '' : behaviourTexts(t, summary.clients, isCluster).join(' '),
  );
  const path = useRun(({ summary }) => (summary === null ? null : pathText(t, summary)));
  const isFixed = useRun(({ summary }) => summary?.clients.hasFixedAddress ?? false);
  const canChange = offers(useAllows(), 'workload.set');
  return (
    <div className={styles.note}>
      <p>{behaviour}</p>
      {path !== null && (
        <p>
          {path}{' '}
          {canChange && (
            <Button onClick={() => void addressBy(session, !isFixed)}>
              {t(isFixed ? 'clients.letAsk' : 'clients.letNotAsk')}
            </Button>
          )}
        </p>
      )}
    </div>
  );
}

async function addressBy(session: RunSession, isFixed: boolean): Promise<void> {
  const workload = workloadWith(session, isFixed);
  if (workload !== null) await setWorkload(session, workload);
}
