import { useMemo } from 'react';
import { formatCount } from '../../../charts/formatQuantity.ts';
import { formatDuration } from '../../../charts/time/formatTime.ts';
import { useT } from '../../../i18n/useT.ts';
import { useRun } from '../../../store/run.ts';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import { ClientChart } from './ClientChart.tsx';
import type { ClientChartLine } from './ClientChart.tsx';
import { hasClientData } from './hasClientData.ts';
import styles from './Clients.module.css';
import { ClientField } from './clientSamples.ts';
import { Comparison } from './Comparison.tsx';
import { ClientBehaviour } from './ClientBehaviour.tsx';
import { Counters } from './Counters.tsx';
import { Ledger } from './Ledger.tsx';
import { LossAnswer } from './LossAnswer.tsx';
import { ExternalClients } from './ExternalClients.tsx';

/**
 * Shows the workload's rates, latency and redirections, and the status of its acknowledged writes.
 */
export function Clients() {
  const t = useT();
  const count = useRun((run) => run.summary?.clients.clients ?? 0);
  const isLive = useRun((run) => run.isLive);
  const hasApplication = useRun((run) => run.summary?.application !== undefined);
  const hasData = useRun(hasClientData);
  if (!hasData) return <EmptyState>{t(isLive ? 'clients.emptyLive' : 'clients.empty')}</EmptyState>;
  return (
    // The panel is focusable so that keyboard users can scroll it.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section className={styles.clients} aria-label={t('clients.title')} tabIndex={0}>
      <LossAnswer />
      <Comparison />
      <div className={styles.charts}>
        <ExternalClients />
        {isLive || (hasApplication && count === 0) ? (
          <p className={styles.running}>{t(isLive ? 'clients.live' : 'clients.application')}</p>
        ) : (
          <Workload count={count} />
        )}
      </div>
      <Ledger />
    </section>
  );
}

/** Rates and latencies of the simulated clients. */
function Workload({ count }: { readonly count: number }) {
  const t = useT();
  const isLarge = useIsLargeCluster();
  const charts = useMemo(() => chartLines(t), [t]);
  const rate = (value: number): string => t('clients.perSecond', { value: formatCount(value) });
  return (
    <>
      <p className={styles.running}>{t('clients.running', { count })}</p>
      <ClientBehaviour />
      {/* List the failing shards above the charts, because the charts show only totals over hundreds of shards. */}
      {isLarge && <Counters />}
      <ClientChart
        name="commands"
        title={t('clients.chartOps')}
        lines={charts.ops}
        least={10}
        format={rate}
      />
      <ClientChart
        name="latency"
        title={t('clients.chartLatency')}
        lines={charts.latency}
        least={1_000}
        format={formatDuration}
      />
      <ClientChart
        name="redirects"
        title={t('clients.chartRedirects')}
        lines={charts.redirects}
        least={10}
        format={rate}
      />
      {!isLarge && <Counters />}
    </>
  );
}

function chartLines(t: ReturnType<typeof useT>): {
  readonly ops: readonly ClientChartLine[];
  readonly latency: readonly ClientChartLine[];
  readonly redirects: readonly ClientChartLine[];
} {
  const { ok, errors, redirects, p50Us, p99Us } = ClientField;
  return {
    ops: [
      line(ok, 'ok', [], t('clients.ok'), (one) => one.okPerSecond, true),
      line(errors, 'failed', [4, 3], t('clients.errors'), (one) => one.errorsPerSecond),
    ],
    latency: [
      line(p50Us, 'client', [], t('clients.p50'), (one) => one.latencyP50Us),
      line(p99Us, 'repl', [5, 3], t('clients.p99'), (one) => one.latencyP99Us),
    ],
    redirects: [
      line(redirects, 'vote', [], t('clients.redirects'), (one) => one.redirectsPerSecond),
    ],
  };
}

function line(
  field: number,
  colour: ClientChartLine['colour'],
  dash: readonly number[],
  label: string,
  read: ClientChartLine['read'],
  isFilled = false,
): ClientChartLine {
  return { field, colour, dash, label, read, isFilled };
}
