import {
  ArrowLeftToLine,
  ArrowRightToLine,
  List,
  Maximize2,
  ScanSearch,
  ZoomIn,
  ZoomOut,
} from 'lucide-react';
import type { RefObject } from 'react';
import { currentFailover } from '../../analysis/headline/currentFailover.ts';
import { nextOnPath } from '../../charts/timeline/traceChain.ts';
import { useT } from '../../i18n/useT.ts';
import type { FailoverPhases } from '../../protocol/Summary.ts';
import { runStore, useRun } from '../../store/run.ts';
import { runClock } from '../../store/time/runClock.ts';
import { useSelection } from '../../store/selection.ts';
import { traceStore } from '../../store/trace.ts';
import { IconButton } from '../../ui/IconButton.tsx';
import { SaveChart } from '../chart/SaveChart.tsx';
import { useIsLargeCluster } from '../large/useIsLargeCluster.ts';
import { showInterval, zoomAtCursor } from './camera.ts';
import { FollowButton } from './FollowButton.tsx';
import { causeOf, toCause, toEffect } from './followCauses.ts';
import { originFault } from './origin.ts';
import { PastNote } from './PastNote.tsx';
import styles from './TimelineToolbar.module.css';
import type { RunWords } from './useRunWords.ts';
import type { Rows } from '../../base/csv.ts';

interface ToolbarProps {
  readonly words: RunWords;
  readonly isListing: boolean;
  readonly onList: (isListing: boolean) => void;
  readonly chart: RefObject<Element | null>;
}

export function TimelineToolbar({ words, isListing, onList, chart }: ToolbarProps) {
  const t = useT();
  const isLarge = useIsLargeCluster();
  const hasFailover = useRun((run) => (run.summary?.failovers.length ?? 0) > 0);
  const chosen = useSelection((selection) => selection.event);
  const { events } = traceStore.getState().list;
  const hasCause = chosen === null || causeOf(chosen) !== undefined;
  const hasEffect = chosen === null || nextOnPath(events, chosen) !== undefined;
  const fault = useSelection(() => originFault()?.seq ?? null) === null ? null : originFault();
  return (
    <header className={styles.bar}>
      <h2 className={styles.title}>{t('timeline.title')}</h2>
      <span className={styles.origin}>
        {fault === null
          ? t(isLarge ? 'timeline.bySite' : 'timeline.clockTime')
          : t('timeline.since', { fault: words.drawn.faultLabel(fault.seq) })}
      </span>
      <PastNote />
      <span className={styles.space} />
      <IconButton
        icon={<ArrowLeftToLine size={16} />}
        label={t('timeline.toCause')}
        keys="["
        whyNot={hasCause ? null : t('timeline.noCause')}
        onClick={toCause}
      />
      <IconButton
        icon={<ArrowRightToLine size={16} />}
        label={t('timeline.toEffect')}
        keys="]"
        whyNot={hasEffect ? null : t('timeline.noEffect')}
        onClick={toEffect}
      />
      <span className={styles.rule} />
      <IconButton
        icon={<ZoomOut size={16} />}
        label={t('timeline.zoomOut')}
        keys="S"
        onClick={() => zoomAtCursor(1.5)}
      />
      <IconButton
        icon={<ZoomIn size={16} />}
        label={t('timeline.zoomIn')}
        keys="W"
        onClick={() => zoomAtCursor(1 / 1.5)}
      />
      <IconButton
        icon={<Maximize2 size={16} />}
        label={t('timeline.fitRun')}
        onClick={() => showInterval(0, runClock().headUs)}
      />
      <IconButton
        icon={<ScanSearch size={16} />}
        label={t('timeline.fitFailover')}
        whyNot={hasFailover ? null : t('timeline.noFailoverYet')}
        onClick={fitLastFailover}
      />
      <FollowButton />
      <span className={styles.rule} />
      <IconButton
        icon={<List size={16} />}
        label={t(isListing ? 'timeline.hideEvents' : 'timeline.showEvents')}
        pressed={isListing}
        onClick={() => onList(!isListing)}
      />
      <SaveChart
        name="timeline"
        title={t('timeline.title')}
        chart={chart}
        rows={() => eventRows(words)}
      />
    </header>
  );
}

/** Returns the run's trace events as rows for CSV export. */
function eventRows({ nameOf, textOf }: RunWords): Rows {
  const rows = traceStore.getState().list.events.map((event) => {
    const { atUs, node, kind } = event;
    return [atUs / 1e6, node < 0 ? null : nameOf(node), kind, textOf(event)];
  });
  return [['time_s', 'node', 'kind', 'event'], ...rows];
}

/** Fits the view to a failover, from its fault to its last measured phase. */
function fitLastFailover(): void {
  const current = currentFailover(runStore.getState().summary?.failovers ?? []);
  if (current !== null) fitFailover(current);
}

function fitFailover(failover: FailoverPhases): void {
  const { faultAtUs, wonAtUs, writeOkAtUs } = failover;
  const last = Math.max(faultAtUs, wonAtUs, writeOkAtUs, ...momentsOf(failover));
  const end = failover.outcome === 'running' ? Math.max(last, runClock().nowUs) : last;
  showInterval(faultAtUs, Math.max(end, faultAtUs + 1_000_000));
}

function momentsOf(failover: FailoverPhases): readonly number[] {
  if (failover.by === 'sentinels')
    return [failover.sdownAtUs, failover.odownAtUs, failover.switchedAtUs];
  const { firstPfailAtUs, failAtUs, startedAtUs, spreadAtUs } = failover;
  return [firstPfailAtUs, failAtUs, startedAtUs, spreadAtUs];
}
