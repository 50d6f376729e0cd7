import { useMemo, useRef, useState, type ReactNode } from 'react';
import type { Sweep } from '../../../../analysis/runs/experiments/factors/readSweep.ts';
import type { ManyRuns } from '../../../../analysis/runs/experiments/ManyRuns.ts';
import { layoutPhases } from '../../../../text/plot/layoutPhases.ts';
import type { PhasesData } from '../../../../text/plot/PlotData.ts';
import { readPhases, readPlot } from '../../../../text/plot/readPlot.ts';
import { formatWithUnit } from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { manyRunsStore } from '../../../store/manyRuns/manyRunsStore.ts';
import { openDot } from '../../../store/manyRuns/manyRuns.ts';
import { useSize } from '../../../ui/useSize.ts';
import { useT } from '../../shared/language/useT.ts';
import { describeAddress } from './describeRun.ts';
import { FactorPlot, type PickedDot } from './FactorPlot.tsx';
import { PickedRun } from './PickedRun.tsx';
import styles from './Plot.module.css';
import { RunsTable } from './RunsTable.tsx';
import { Shapes } from './Shapes.tsx';
import { useWorkspace } from '../../../store/session/context.ts';
import { describeUnwritten } from '../../../../text/sentences/manyRuns/describeBasis.ts';

interface SweepChartProps {
  readonly many: ManyRuns;
  readonly sweep: Sweep;
  /** Further controls beside the link to the table. */
  readonly children?: ReactNode;
}

/** One metric of one case, plotted against the factors or choices, with its phases and the picked run. */
export function SweepChart({ many, sweep, children }: SweepChartProps) {
  const workspace = useWorkspace();
  const t = useT();
  const { inCase } = sweep;
  const [chosen, setChosen] = useState<(PickedDot & { readonly many: ManyRuns }) | null>(() => {
    const { openedDot } = manyRunsStore.getState();
    return openedDot?.inCase === inCase ? { ...openedDot, many } : null;
  });
  const hasTimelines = many.choices.every((one) => one.durationUs && one.cases[inCase]?.length);
  const dot = chosen?.many === many ? chosen : hasTimelines ? findWorstRun(sweep) : null;
  const picked = dot && { choice: dot.choice, seed: dot.seed, inCase };
  const data = useMemo(() => readPlot(t, many.question, sweep), [t, many, sweep]);
  const phases = hasTimelines ? null : readPhases(t, sweep, picked?.choice);
  return (
    <figure className={styles.sweep} data-wide={hasTimelines || undefined} aria-label={data.yTitle}>
      <FactorPlot
        data={data}
        picked={picked}
        pickedText={picked ? describeAddress(t, many, picked) : undefined}
        onPick={(one) => setChosen({ ...one, many })}
        onOpen={({ choice, seed }) => openDot(workspace, { choice, seed, inCase })}
      />
      <div className={styles.side}>
        {phases && <Phases data={phases} />}
        <RunsTable many={many} sweep={sweep} />
        {children}
        {picked && <PickedRun many={many} address={picked} />}
        {sweep.metric === 'failedOrBlockedWrites' && (
          <p className={styles.note}>{describeUnwritten(t, many)}</p>
        )}
      </div>
    </figure>
  );
}

/** The run with the longest outage at the middle point. Its timeline is shown until the user picks a dot. */
function findWorstRun({ series }: Sweep): PickedDot | null {
  const points = series.flatMap((one) => one.points).filter(({ runs }) => runs.length > 0);
  const { choice = 0, runs = [] } = points[Math.floor(points.length / 2)] ?? {};
  const [worst] = runs.toSorted((a, b) => b.metrics.outageUs - a.metrics.outageUs);
  return worst ? { choice, seed: worst.seed } : null;
}

function Phases({ data }: { readonly data: PhasesData }) {
  const t = useT();
  const frame = useRef<HTMLDivElement>(null);
  const { width } = useSize(frame);
  const drawing = width > 0 && layoutPhases(data, width);
  const rows = data.rows.map(({ label, seconds, note }) => {
    const parts = seconds.map(
      (length, at) => `${data.phases[at]?.name} ${formatWithUnit(t, 'longestOutageS', length)}`,
    );
    return `${label}: ${parts.join(t('runs.comma')) || note}`;
  });
  return (
    <div className={styles.phases}>
      <div ref={frame}>
        {drawing && (
          <svg
            width={width}
            height={drawing.height}
            // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- it is a drawing
            role="img"
            aria-label={[data.title, data.subtitle, ...rows].join(t('runs.and'))}
          >
            <Shapes shapes={drawing.shapes} />
          </svg>
        )}
      </div>
    </div>
  );
}
