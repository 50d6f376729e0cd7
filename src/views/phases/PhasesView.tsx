import { ChevronLeft, ChevronRight, Route } from 'lucide-react';
import { useRef, useState } from 'react';
import type { Rows } from '../../base/csv.ts';
import { useT } from '../../i18n/useT.ts';
import type { ClusterFailover, FailoverPhases, SentinelFailover } from '../../protocol/Summary.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { currentFailover } from '../../analysis/headline/currentFailover.ts';
import { useNodeFacts } from '../../store/nodeFacts.ts';
import { isClusterRun, runStore, useRun, type RunState } from '../../store/run.ts';
import { selectEvent } from '../../store/selection.ts';
import { traceStore } from '../../store/trace.ts';
import { EmptyState } from '../../ui/EmptyState.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { lazyComponent } from '../../ui/lazy.tsx';
import { SaveChart } from '../chart/SaveChart.tsx';
import { useIsLargeCluster } from '../large/useIsLargeCluster.ts';
import styles from './PhasesView.module.css';
import { PhaseTable } from './PhaseTable.tsx';
import { Exposed } from './Exposed.tsx';
import { HandoverTable } from './HandoverTable.tsx';
import { keyOf, livePhases } from './livePhases.ts';
import { Sentence } from './Sentence.tsx';
import { ActiveCauses } from './ActiveCauses.tsx';

const LargeFailovers = lazyComponent(() =>
  import('./LargeFailovers.tsx').then((part) => part.LargeFailovers),
);

export function PhasesView() {
  const [isLarge, isCluster] = [useIsLargeCluster(), useRun(isClusterRun)];
  if (!isLarge || !isCluster) return <OneFailover among={[]} />;
  return <LargeFailovers renderOne={(among) => <OneFailover among={among} />} />;
}

/**
 * Shows a failover's phases, each next to its expected range, with one sentence of explanation.
 *
 * @param among the masters whose failovers to show; empty for all
 */
function OneFailover({ among }: { readonly among: readonly number[] }) {
  const t = useT();
  // Re-render only when a failover starts, enters a phase or ends. In between, the bars and
  // duration labels update without a React render.
  const shownOf = ({ summary }: RunState): readonly FailoverPhases[] =>
    summary?.failovers.filter(({ master }) => among.length === 0 || among.includes(master)) ?? [];
  useRun((run) => shownOf(run).map(progressOf).join('|'));
  const [chosen, choose] = useState<string | null>(null);
  const chart = useRef<HTMLDivElement>(null);
  const failovers = shownOf(runStore.getState());
  const last = failovers.length - 1;
  const current = currentFailover(failovers);
  const found = failovers.findIndex((one) => keyOf(one) === chosen);
  const at = found < 0 && current !== null ? failovers.indexOf(current) : found;
  const failover = failovers[at];
  const step = (by: number): void => {
    const next = failovers[at + by];
    choose(next === undefined || next === current ? null : keyOf(next));
  };
  return (
    <section className={styles.view} aria-label={t('phases.title')}>
      <header className={styles.head}>
        <h2 className={styles.title}>{t('phases.title')}</h2>
        {failover !== undefined && <Which failover={failover} />}
        <span className={styles.space} />
        {failover !== undefined && (
          <>
            <IconButton
              icon={<Route size={16} />}
              label={t('phases.showChain')}
              onClick={() => selectEvent(failover.chain.findLast(isKnown) ?? null)}
            />
            <SaveChart
              name="failover"
              title={t('phases.title')}
              chart={chart}
              rows={() => phaseRows(keyOf(failover))}
            />
            {last > 0 && (
              <>
                <IconButton
                  icon={<ChevronLeft size={16} />}
                  label={t('phases.earlier')}
                  whyNot={at > 0 ? null : t('phases.noEarlier')}
                  onClick={() => step(-1)}
                />
                <span className={styles.place}>
                  {t('phases.place', { at: at + 1, of: last + 1 })}
                </span>
                <IconButton
                  icon={<ChevronRight size={16} />}
                  label={t('phases.later')}
                  whyNot={at < last ? null : t('phases.noLater')}
                  onClick={() => step(1)}
                />
              </>
            )}
          </>
        )}
      </header>
      {/* This element is focusable so that keyboard users can scroll it. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
      <div className={styles.body} tabIndex={0}>
        {failover === undefined ? (
          <NoFailover />
        ) : (
          <div ref={chart}>
            <PhaseTable key={keyOf(failover)} failover={failover} />
            <Sentence id={keyOf(failover)} />
          </div>
        )}
        <HandoverTable />
        <ActiveCauses />
        <Exposed />
      </div>
    </section>
  );
}

/**
 * Whether the page has this trace event. In a large run, an event may be missing because it was
 * merged into an equivalent event from another node.
 */
function isKnown(seq: number): boolean {
  return traceStore.getState().list.bySeq(seq) !== undefined;
}

/**
 * The placeholder shown before any failover has happened. It explains the prerequisites of a
 * failover and how to trigger one. Renders nothing after a manual failover.
 */
function NoFailover() {
  const t = useT();
  // The node list is empty until the simulation sends its first state snapshot, so assume until
  // then that there are replicas.
  const nodes = useNodeFacts();
  const hasReplicas =
    nodes.length === 0 || nodes.some(({ isMaster, isSentinel }) => !isMaster && !isSentinel);
  const isCluster = useRun(isClusterRun);
  const isWatched = nodes.some(({ isSentinel }) => isSentinel);
  const wasByHand = useRun(({ summary }) => (summary?.handovers.length ?? 0) > 0);
  if (wasByHand) return null;
  return <EmptyState>{t(emptyText(isCluster, isWatched, hasReplicas))}</EmptyState>;
}

function Which({ failover }: { readonly failover: FailoverPhases }) {
  const t = useT();
  const nameOf = useNameOf();
  const master = nameOf(failover.master);
  const outcome = OUTCOMES[failover.outcome];
  return (
    <span className={styles.which}>
      <strong>
        {failover.winner < 0
          ? t('phases.whichRunning', { master })
          : t('phases.which', { master, winner: nameOf(failover.winner) })}
      </strong>
      <span>{t(outcome)}</span>
      {failover.epoch > 0 && <span>· {t('phases.epoch', { epoch: failover.epoch })}</span>}
    </span>
  );
}

function emptyText(isCluster: boolean, isWatched: boolean, hasReplicas: boolean) {
  if (!isCluster) return isWatched ? 'phases.emptyWatched' : 'phases.noCluster';
  return hasReplicas ? 'phases.empty' : 'phases.noReplicas';
}

const OUTCOMES = {
  running: 'phases.outcomeRunning',
  won: 'phases.outcomeWon',
  noFailover: 'phases.outcomeNoFailover',
  returned: 'phases.outcomeReturned',
} as const;

/**
 * Returns a key that changes whenever a failover needs re-rendering. The elapsed time is not part
 * of the key.
 */
function progressOf(one: FailoverPhases): string {
  const { id, outcome, winner, epoch, wonAtUs, chain } = one;
  // Include the failover's settings in the key. Two runs with different settings can have otherwise
  // identical failovers, and switching between them must re-render.
  const own = one.by === 'cluster' ? clusterProgress(one) : sentinelProgress(one);
  return [id, outcome, winner, epoch, wonAtUs, chain.length, ...own].join('/');
}

function clusterProgress(one: ClusterFailover): readonly number[] {
  const { rank, nodeTimeoutMs, firstPfailAtUs, failAtUs, startedAtUs, spreadAtUs } = one;
  return [rank, nodeTimeoutMs, firstPfailAtUs, failAtUs, startedAtUs, spreadAtUs];
}

function sentinelProgress(one: SentinelFailover): readonly number[] {
  const { downAfterMs, failoverTimeoutMs, parallelSyncs, quorum } = one;
  const { sdownAtUs, odownAtUs, electedAtUs, reconfiguredAtUs, switchedAtUs } = one;
  const settings = [downAfterMs, failoverTimeoutMs, parallelSyncs, quorum];
  return [...settings, sdownAtUs, odownAtUs, electedAtUs, reconfiguredAtUs, switchedAtUs];
}

/**
 * Returns a failover's phases as rows for CSV export. The time columns are empty for phases that
 * have not started.
 */
function phaseRows(id: string): Rows {
  const rows = livePhases(id).phases.map((phase) => {
    const { name, state, startUs, endUs, expectedMinUs, expectedMaxUs, verdict } = phase;
    const hasBegun = state === 'running' || state === 'done';
    const times = hasBegun ? [startUs / 1e6, (endUs - startUs) / 1000] : [null, null];
    const promise =
      verdict === 'free' ? [null, null] : [expectedMinUs / 1000, expectedMaxUs / 1000];
    return [name, state, ...times, ...promise];
  });
  return [['phase', 'state', 'start_s', 'took_ms', 'promised_min_ms', 'promised_max_ms'], ...rows];
}
