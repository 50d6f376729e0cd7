import { Check, CircleAlert, CircleDashed, TriangleAlert } from 'lucide-react';
import { exposedMasters } from '../../analysis/headline/exposedMasters.ts';
import { toneOf } from '../../analysis/headline/toneOf.ts';
import { formatCount, formatInteger } from '../../charts/formatQuantity.ts';
import { useT } from '../../i18n/useT.ts';
import { onTick } from '../../store/link/frameLoop.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { runStore, useRun, type RunState } from '../../store/run.ts';
import { showLoss } from '../../store/showLoss.ts';
import { showSafety } from '../../store/headline/showSafety.ts';
import { LiveText } from '../../ui/LiveText.tsx';
import { Tip } from '../../ui/Tip.tsx';
import styles from './RunStatus.module.css';

const SIZE = '1.1em';

/**
 * The status line below the headline's buttons, which reports lost writes and any remaining failover risk.
 */
export function RunStatus() {
  return (
    <div className={styles.status} data-part="status">
      <Writes />
      <Risk />
    </div>
  );
}

function Writes() {
  const t = useT();
  const lost = useRun((run) => run.summary?.ledger.lost ?? 0);
  const isAtRisk = useRun((run) => (run.summary?.ledger.atRisk ?? 0) > 0);
  const live = (field: 'acked' | 'atRisk', key: 'headline.acked' | 'headline.atRisk') => {
    const read = (): string => {
      const count = runStore.getState().summary?.ledger[field] ?? 0;
      return t(key, { count, many: formatCount(count) });
    };
    return <LiveText subscribe={onTick} everyMs={250} read={read} />;
  };
  const tone = useRun(({ summary }) => (summary === null ? 'neutral' : toneOf(summary)));
  const Icon = { lost: CircleAlert, risk: TriangleAlert, neutral: CircleDashed, safe: Check }[tone];
  return (
    <Tip text={t('headline.ledger')}>
      <button type="button" data-testid="ledger" data-tone={tone} onClick={() => showLoss()}>
        <Icon size={SIZE} aria-hidden />
        <span data-testid="lost" aria-live="polite">
          {t('headline.writesLost', { count: lost, many: formatInteger(lost) })}
        </span>{' '}
        {isAtRisk && <b data-testid="at-risk">{live('atRisk', 'headline.atRisk')}</b>}
        {lost === 0 && !isAtRisk && (
          <span className={styles.count}>{live('acked', 'headline.acked')}</span>
        )}
      </button>
    </Tip>
  );
}

function exposedNodes({ summary }: RunState): readonly number[] {
  return summary === null ? [] : exposedMasters(summary).flatMap(({ masters }) => masters);
}

/**
 * Warns about masters that could not fail over if they failed now. The resilience check has the
 * details.
 */
function Risk() {
  const [t, nameOf] = [useT(), useNameOf()];
  const count = useRun((run) => exposedNodes(run).length);
  const master = useRun((run) => exposedNodes(run)[0] ?? -1);
  const isAlone = useRun(({ summary }) => summary?.exposed.every(({ id }) => id === 'noReplica'));
  if (count === 0) return null;
  const key = count > 1 ? 'many' : 'one';
  return (
    <button type="button" data-tone="risk" title={t('app.resilience')} onClick={showSafety}>
      <TriangleAlert size={SIZE} aria-hidden />
      {t(isAlone ? `headline.${key}NoReplica` : `headline.${key}Exposed`, {
        name: nameOf(master),
        count,
      })}
    </button>
  );
}
