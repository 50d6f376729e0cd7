import { Check, CircleAlert, CircleDashed, TriangleAlert } from 'lucide-react';
import { toneOf } from '../../../analysis/runs/headline/toneOf.ts';
import { formatInteger } from '../../../model/base/formatQuantity.ts';
import { useT } from '../shared/language/useT.ts';
import { replayedTestOf } from '../../store/failedTest.ts';
import { isAtSharedOpening } from '../../store/headline/sharedOpening.ts';
import { hasIncident } from '../../store/run.ts';
import { showLoss } from '../../store/showLoss.ts';
import { Tip } from '../../ui/Tip.tsx';
import styles from './RunStatus.module.css';
import { startLossReplay } from './minute/startGuides.ts';
import { useRun, useSession } from '../../store/session/context.ts';

const ICONS = { lost: CircleAlert, risk: TriangleAlert, neutral: CircleDashed, safe: Check };

/** The player's status, which counts the writes that are lost or at risk, and evicted keys. */
export function RunStatus({ hasTotal = false }: { readonly hasTotal?: boolean }) {
  const session = useSession();
  const t = useT();
  const lost = useRun((run) => run.summary?.ledger.lost ?? 0);
  const isAtRisk = useRun((run) => (run.summary?.ledger.atRisk ?? 0) > 0);
  const hasEvicted = useRun((run) => (run.summary?.load.evictedKeys ?? 0) > 0);
  const tone = useRun(({ summary }) => (summary === null ? 'neutral' : toneOf(summary)));
  const isTestReplay = useRun((run) => replayedTestOf(run) !== null);
  // Before the first fault, there is no loss to show.
  const isButton = useRun(hasIncident) || lost > 0 || isAtRisk;
  // The headline then states the result of the whole run, which the present counts would contradict.
  if (useRun(isAtSharedOpening)) return null;
  // A test can fail without a lost write, and a status that reports none would read as a pass.
  if (isTestReplay && lost === 0 && !isAtRisk && !hasEvicted) return null;
  const Icon = ICONS[tone];
  const Line = isButton ? 'button' : 'span';
  return (
    <div className={styles.status}>
      <Tip text={t('headline.ledger')}>
        <Line
          data-testid="ledger"
          data-tone={tone}
          {...(isButton && {
            type: 'button',
            onClick: () => (lost > 0 ? startLossReplay(session) : showLoss(session)),
          })}
        >
          <Icon size="1.1em" aria-hidden />
          <span
            data-testid="lost"
            aria-live="polite"
            className={lost === 0 && isAtRisk ? 'visually-hidden' : undefined}
          >
            {t('headline.writesLost', { count: lost, many: formatInteger(lost) })}
          </span>{' '}
          {isAtRisk && (
            <b data-testid="at-risk">
              <Count field="atRisk" />
            </b>
          )}
          {hasEvicted && <Evicted />}
          {hasTotal && lost === 0 && !isAtRisk && !hasEvicted && (
            <span className={styles.count}>
              <Count field="acked" />
            </span>
          )}
        </Line>
      </Tip>
    </div>
  );
}

/** A count that changes with every summary. It is a component so that only this text is rendered. */
function Count({ field }: { readonly field: 'acked' | 'atRisk' }) {
  const t = useT();
  const count = useRun((run) => run.summary?.ledger[field] ?? 0);
  return t(`headline.${field}`, { count, many: formatInteger(count) });
}

function Evicted() {
  const t = useT();
  const count = useRun((run) => run.summary?.load.evictedKeys ?? 0);
  return (
    <b data-testid="evicted">{t('headline.keysEvicted', { count, many: formatInteger(count) })}</b>
  );
}
