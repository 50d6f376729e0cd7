import { useCallback, type CSSProperties } from 'react';
import type { AxisScale } from '../../../charts/time/placeTicks.ts';
import { timeTicks } from '../../../charts/time/timeTicks.ts';
import { spanUs, type TimeView } from '../../../charts/time/TimeView.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import { nameAt } from '../../../../model/protocol/deployment.ts';
import { Chart } from '../../shared/chart/Chart.tsx';
import { fullSyncRows } from '../../timeline/failover/fullSyncRows.ts';
import { networkRows, nodeRows } from '../../timeline/failover/laneRows.ts';
import { PhaseLane } from '../../timeline/failover/PhaseLane.tsx';
import { phaseRows, phaseTracks, type PhaseRow } from '../../timeline/failover/phaseRows.ts';
import rows from '../../timeline/failover/Rows.module.css';
import { Lane, period } from '../../timeline/failover/Rows.tsx';
import { requestRows } from '../../timeline/failover/requestRows.ts';
import { TimeAxis } from '../../shared/chart/TimeAxis.tsx';
import page from './Compare.module.css';
import { Playhead } from './Playhead.tsx';
import type { ComparedSide } from './readSide.ts';
import styles from './Results.module.css';
import type { Compared } from './useSides.ts';
import type { Workspace } from '../../../store/session/session.ts';
import { useWorkspace } from '../../../store/session/context.ts';

/** The minimum distance between two ticks. */
const TICK_EM = 5;

/** The failover timelines of both runs, on one axis. */
export function Timelines({ sides, view }: Compared) {
  const t = useT();
  const scale = useCallback((widthEm: number) => scaleOf(view, widthEm), [view]);
  return (
    <Chart testId="compare-timelines" title={t('failover.title')} note={t('compare.oneAxis')}>
      <div className={styles.plot}>
        <TimeAxis className={styles.axis} scale={scale} hasGrid />
        {sides.map((side, index) => (
          <SideRows key={index} side={side} number={index + 1} axis={view} />
        ))}
        <Playhead view={view} />
      </div>
    </Chart>
  );
}

function scaleOf(view: TimeView, widthEm: number): AxisScale {
  const ticks = timeTicks(view, widthEm, { originUs: 0, isRelative: true, gapPx: TICK_EM });
  return {
    domain: [view.fromUs, view.toUs],
    ticks: ticks.map(({ atUs, label }) => ({
      value: atUs,
      label,
      ...(atUs === 0 && { look: 'event' as const }),
    })),
  };
}

/** Returns the phases of one master's failovers. */
function phasesOf(
  workspace: Workspace,
  t: T,
  { episodes, summary }: ComparedSide,
  master: number,
): readonly PhaseRow[] {
  const nameOf = (node: number): string => nameAt(summary.nodes, node);
  return episodes
    .filter((one) => one.master === master)
    .flatMap((one) =>
      phaseTracks(t, one, phaseRows(workspace, t, one, summary.nowUs, nameOf), nameOf),
    );
}

interface SideRowsProps {
  readonly side: ComparedSide;
  readonly number: number;
  readonly axis: TimeView;
}

function SideRows({ side, number, axis }: SideRowsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const { summary, model, episode, episodes, originUs, host } = side;
  const view = { fromUs: originUs + axis.fromUs, toUs: originUs + axis.toUs };
  const facts = { t, summary, model, view, episode, trace: host.trace, isNarrow: true };
  const lanes = [
    ...nodeRows(facts),
    ...networkRows(facts),
    ...fullSyncRows(facts),
    ...requestRows(facts),
  ];
  const range = {
    '--from': view.fromUs / 1e6,
    '--span': spanUs(view) / 1e6,
    '--known': view.toUs / 1e6,
  };
  return (
    <div className={styles.run} style={range as CSSProperties}>
      <span className={page.badge} aria-hidden>
        {number}
      </span>
      <ul aria-label={t('compare.run', { number })}>
        {[...new Set(episodes.map(({ master }) => master))].map((master) => (
          <PhaseLane
            key={master}
            title={t('compare.phasesOf', { name: nameAt(summary.nodes, master) })}
            phases={phasesOf(workspace, t, side, master)}
            readRange={() => [view, view.toUs]}
          />
        ))}
        {lanes.map((row) => (
          <Lane key={row.title} row={row} />
        ))}
        {side.harm.lost > 0 && <Losses side={side} />}
      </ul>
    </div>
  );
}

/** Marks the times at which acknowledged writes were lost. */
function Losses({ side }: Pick<SideRowsProps, 'side'>) {
  const t = useT();
  const losses = side.host.trace.events.filter(({ kind }) => kind === 'write.lost');
  return (
    <li className={rows.row}>
      <span className={rows.title}>{t('compare.lossRow')}</span>
      <span className={rows.plot}>
        {losses.map(({ seq, atUs }) => (
          <i key={seq} className={`${rows.span} ${styles.loss}`} style={period(atUs, atUs)} />
        ))}
      </span>
    </li>
  );
}
