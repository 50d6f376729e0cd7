import { useMemo } from 'react';
import { formatCount } from '../../../../model/base/formatQuantity.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import { Board, BoardSection } from '../../../ui/Board.tsx';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { Button } from '../../../ui/Button.tsx';
import { useTrafficButton } from '../../shared/controls/useTrafficButton.ts';
import { ClientChart } from './ClientChart.tsx';
import type { ClientChartLine } from './ClientChart.tsx';
import { hasClientData } from './hasClientData.ts';
import styles from './Clients.module.css';
import { ClientField } from './clientSamples.ts';
import { ClientBehaviour } from './ClientBehaviour.tsx';
import { Counters, Service } from './Counters.tsx';
import { Ledger } from './Ledger.tsx';
import { LossAnswer } from './LossAnswer.tsx';
import { ExternalClients } from './ExternalClients.tsx';
import { useRun } from '../../../store/session/context.ts';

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
  const hasWorkload = !isLive && !(hasApplication && count === 0);
  return (
    <Board label={t('clients.title')}>
      <LossAnswer />
      {!hasWorkload && <ExternalClients />}
      {hasWorkload ? (
        <Workload count={count} />
      ) : (
        <>
          <BoardSection title={t('clients.title')}>
            <p className={styles.note}>{t(isLive ? 'clients.live' : 'clients.application')}</p>
          </BoardSection>
          <Ledger />
        </>
      )}
    </Board>
  );
}

/** The sections for simulated clients. */
function Workload({ count }: { readonly count: number }) {
  const t = useT();
  const button = useTrafficButton();
  const charts = useMemo(() => chartLines(t), [t]);
  const rate = (value: number): string => t('clients.perSecond', { value: formatCount(value) });
  return (
    <>
      <BoardSection
        title={t('clients.question')}
        controls={button && <Button {...button}>{t('cards.changeTraffic')}</Button>}
      >
        <Service />
        <ClientChart
          name="commands"
          title={t('clients.chartOps')}
          lines={charts.ops}
          least={10}
          format={rate}
        />
      </BoardSection>
      <Ledger />
      <ExternalClients />
      <BoardSection title={t('clients.delays')}>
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
      </BoardSection>
      <BoardSection title={t('clients.running', { count })}>
        <ClientBehaviour />
        <Counters />
      </BoardSection>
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
