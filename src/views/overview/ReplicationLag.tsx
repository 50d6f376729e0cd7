import { Snail } from 'lucide-react';
import { useEffect, useRef, type RefObject } from 'react';
import { lagPaths, lagScaleUs, type LagPaths } from '../../charts/replication/lagPaths.ts';
import { useT } from '../../i18n/useT.ts';
import { LAG_SPAN_US, LAG_STEP_US } from '../../protocol/LagSnapshot.ts';
import { useWithheld } from '../../store/lesson/useWithheld.ts';
import { onTick } from '../../store/link/frameLoop.ts';
import { frames } from '../../store/link/link.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { runStore } from '../../store/run.ts';
import { runFault } from '../../store/runFault.ts';
import { runClock } from '../../store/time/runClock.ts';
import { IconButton } from '../../ui/IconButton.tsx';
import { LiveText } from '../../ui/LiveText.tsx';
import { useSize } from '../../ui/useSize.ts';
import { Chart } from '../chart/Chart.tsx';
import { hueOfShard } from '../chart/hueOf.ts';
import { describeBytes } from '../labels/describeBytes.ts';
import { shownLag } from '../runData/lagSamples.ts';
import { describeLink, formatShortTime, hasLag } from './lagWords.ts';
import { lagSamplesOf, type LagRows, type ShownRow } from './readLag.ts';
import styles from './ReplicationLag.module.css';

const PATHS: readonly (keyof LagPaths)[] = ['fullSync', 'area', 'line', 'gap', 'breaks'];

/** A chart of each replica's lag over the last ten seconds, as a time on one shared scale. */
export function ReplicationLag({
  lag,
  canSlow,
}: {
  readonly lag: LagRows;
  readonly canSlow: boolean;
}) {
  const t = useT();
  const { rows, omitted, hasReplicas } = lag;
  const canForecast = useWithheld() === 'nothing';
  const note = !hasReplicas
    ? t('overview.lagNoReplicas')
    : omitted > 0
      ? t('overview.lagWorst', { all: rows.length + omitted, shown: rows.length })
      : canForecast && t('overview.lagNote');
  return (
    <Chart
      testId="replication-lag"
      title={t('overview.lag')}
      note={note}
      isCollapsed={!hasReplicas}
    >
      {hasReplicas && <Rows rows={rows} canSlow={canSlow} />}
    </Chart>
  );
}

function Rows({
  rows,
  canSlow,
}: {
  readonly rows: readonly ShownRow[];
  readonly canSlow: boolean;
}) {
  const t = useT();
  const grid = useRef<HTMLDivElement>(null);
  const scaleUs = usePlots(grid, rows);
  const readScale = (): string => t('overview.lagScale', { top: formatShortTime(scaleUs.current) });
  return (
    <div
      ref={grid}
      className={styles.rows}
      data-wide={rows.some((row) => hasLag(row) && row.state !== 'connected') || undefined}
      style={{ ['--rows' as string]: rows.length || 1 }}
    >
      {rows.map((row) => (
        <Row key={`${row.shard}/${row.replica}`} row={row} canSlow={canSlow} />
      ))}
      <p className={styles.axis}>
        <span>{t('overview.secondsAgo', { count: LAG_SPAN_US / 1_000_000 })}</span>
        <span>{t('overview.secondsAgo', { count: 0 })}</span>
      </p>
      <LiveText className={styles.scale} subscribe={onTick} everyMs={0} read={readScale} />
    </div>
  );
}

function Row({ row, canSlow }: { readonly row: ShownRow; readonly canSlow: boolean }) {
  const t = useT();
  const nameOf = useNameOf();
  const canForecast = useWithheld() === 'nothing';
  const { replica, isSlowed } = row;
  const name = replica < 0 ? t('overview.shard', { letter: row.letter }) : nameOf(replica);
  const readWrites = (): string => t('overview.lagWrites', { count: shownLag(replica, 'writes') });
  const tooltip = (): string =>
    t('overview.lagTip', {
      name,
      bytes: describeBytes(t, shownLag(replica)),
      count: shownLag(replica, 'writes'),
    });
  return (
    <div
      className={styles.row}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a fieldset cannot be a subgrid
      role="group"
      aria-label={name}
      onPointerMove={({ currentTarget }) =>
        (currentTarget.title = canForecast && hasLag(row) ? tooltip() : '')
      }
    >
      <span className={styles.name} style={hueOfShard(row.shard)}>
        {name}
      </span>
      <svg className={styles.plot} aria-hidden data-plot>
        {PATHS.map((path) => (
          <path key={path} data-path={path} />
        ))}
      </svg>
      <span className={styles.value} data-state={row.state}>
        <Live
          className={styles.link}
          read={() => describeLink(t, row, runStore.getState().summary)}
        />{' '}
        {hasLag(row) && (
          <span>
            <Live className={styles.time} read={() => formatShortTime(shownLag(replica, 'us'))} />
            {canForecast && <Live read={readWrites} />}
          </span>
        )}
      </span>
      {canSlow && replica >= 0 && (
        <IconButton
          label={t('overview.slowReplica')}
          icon={<Snail size={15} aria-hidden />}
          pressed={isSlowed}
          onClick={() => void runFault(isSlowed ? 'restoreReplica' : 'slowReplica', [replica])}
        />
      )}
    </div>
  );
}

function Live(props: { readonly read: () => string; readonly className?: string | undefined }) {
  return <LiveText subscribe={onTick} everyMs={0} {...props} />;
}

/**
 * Redraws the lag plots without re-rendering.
 * @returns a ref to the lag at the top of the plots' scale
 */
function usePlots(
  grid: RefObject<HTMLElement | null>,
  rows: readonly ShownRow[],
): RefObject<number> {
  const scaleUs = useRef(lagScaleUs(0));
  const { width, height } = useSize(grid);
  useEffect(() => {
    const plots = [...(grid.current?.querySelectorAll('[data-plot]') ?? [])];
    const { width: widthPx = 0, height: heightPx = 0 } = plots[0]?.getBoundingClientRect() ?? {};
    let drawn = '';
    return onTick(() => {
      const toUs = Math.floor(runClock().nowUs / LAG_STEP_US) * LAG_STEP_US;
      // While the run is paused, include the state snapshot's serial number in the redraw key. A
      // new snapshot may have the same time but belong to an alternative history of the run.
      const wanted = `${toUs}/${runStore.getState().transport.playing ? '' : frames.serial}`;
      if (wanted === drawn) return;
      drawn = wanted;
      const samples = rows.map(({ nodes }) => lagSamplesOf(nodes, toUs));
      scaleUs.current = lagScaleUs(Math.max(0, ...samples.flat().map(({ lagUs }) => lagUs || 0)));
      const plot = {
        fromUs: toUs - LAG_SPAN_US,
        toUs,
        lagUsMax: scaleUs.current,
        widthPx,
        heightPx,
      };
      for (const [row, svg] of plots.entries()) {
        const paths = lagPaths(samples[row] ?? [], plot);
        for (const [at, name] of PATHS.entries()) svg.children[at]?.setAttribute('d', paths[name]);
      }
    });
  }, [grid, rows, width, height]);
  return scaleUs;
}
