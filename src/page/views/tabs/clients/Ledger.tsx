import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { translateCode, useT } from '../../shared/language/useT.ts';
import { openWhatWouldHaveHelped } from '../../../store/helped/openWhatWouldHaveHelped.ts';
import { useHelpedOffer } from '../../../store/helped/useHelpedOffer.ts';
import { showLossOnLanes } from '../../../store/showLoss.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { Button } from '../../../ui/Button.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './Ledger.module.css';

/** Shows the acknowledged writes by status, and the reasons for the lost ones. */
export function Ledger() {
  const t = useT();
  const acked = useRun((run) => run.summary?.ledger.acked ?? 0);
  const safe = useRun((run) => run.summary?.ledger.safe ?? 0);
  const lost = useRun((run) => run.summary?.ledger.lost ?? 0);
  const atRisk = useRun((run) => run.summary?.ledger.atRisk ?? 0);
  const staleReads = useRun((run) => run.summary?.ledger.staleReads ?? 0);
  const evicted = useRun((run) => run.summary?.load.evictedKeys ?? 0);
  const reasons = useRun((run) => JSON.stringify(run.summary?.ledger.lostByReason ?? {}));
  const rows = [
    { word: t('clients.ledgerAcked'), hint: t('clients.hintAcked'), value: acked },
    { word: t('clients.ledgerSafe'), hint: t('clients.hintSafe'), value: safe },
    { word: t('clients.ledgerAtRisk'), hint: t('clients.hintAtRisk'), value: atRisk },
    { word: t('clients.ledgerLost'), hint: t('clients.hintLost'), value: lost, isBad: lost > 0 },
    { word: t('clients.ledgerStale'), hint: t('clients.hintStale'), value: staleReads },
  ];
  return (
    <>
      <BoardSection title={t('clients.ledger')}>
        <dl>
          {rows.map(({ word, hint, value, isBad }) => (
            <div key={word} className={styles.row} data-bad={isBad || undefined}>
              <dt>
                {word}
                <small>{hint}</small>
              </dt>
              <dd>{formatInteger(value)}</dd>
            </div>
          ))}
        </dl>
        {reasons === '{}' && <p className={styles.none}>{t('clients.noneLost')}</p>}
        {evicted > 0 && (
          <p className={styles.none}>{t('clients.evicted', { keys: formatInteger(evicted) })}</p>
        )}
      </BoardSection>
      {reasons !== '{}' && <Losses byReason={JSON.parse(reasons) as Record<string, number>} />}
    </>
  );
}

function Losses({ byReason }: { readonly byReason: Readonly<Record<string, number>> }) {
  const session = useSession();
  const t = useT();
  const isOffered = useHelpedOffer() !== null;
  return (
    <BoardSection title={t('clients.lostWhy')}>
      <ul>
        {Object.entries(byReason).map(([reason, count]) => (
          <li key={reason} className={styles.reason}>
            <strong>{formatInteger(count)}</strong>
            {describeReason('loss', reason, reason)}
            <small>{describeReason('how', reason, '')}</small>
            <button
              type="button"
              className={styles.see}
              onClick={() => showLossOnLanes(session, reason)}
            >
              {t('clients.seeOnTimeline')}
            </button>
          </li>
        ))}
      </ul>
      {isOffered && (
        <div>
          <Button onClick={openWhatWouldHaveHelped}>{t('helped.tab')}</Button>
        </div>
      )}
    </BoardSection>
  );
}

/** @param part `loss` for the name of the reason why writes were lost, `how` for its explanation */
function describeReason(part: 'loss' | 'how', reason: string, fallback: string): string {
  const key = `clients.${part}${reason.charAt(0).toUpperCase()}${reason.slice(1)}`;
  return translateCode(key, {}, fallback);
}
