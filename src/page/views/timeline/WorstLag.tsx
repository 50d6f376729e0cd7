import { formatDuration } from '../../../model/base/formatTime.ts';
import { LAG_STEP_US } from '../../../model/protocol/LagSnapshot.ts';
import { spanUs } from '../../charts/time/TimeView.ts';
import { runClock } from '../../store/time/runClock.ts';
import { LiveCanvas } from '../shared/live/LiveCanvas.tsx';
import { LiveText } from '../shared/live/LiveText.tsx';
import { useT } from '../shared/language/useT.ts';
import { lagUsAt, shownLag } from '../shared/runData/lagSamples.ts';
import { currentView } from './camera.ts';
import { Lane } from './failover/Rows.tsx';
import { drawSamples } from './SeriesTrack.tsx';
import { useRun, useSession } from '../../store/session/context.ts';
import styles from './Timeline.module.css';

/** The scale covers at least this lag, so that the lag of a healthy network is a flat line. */
const SCALE_MIN_US = 200_000;
const TINY_US = 1_000;

/** The player's row for the lag of the replica that is furthest behind. It is drawn only for a new frame or range. */
export function WorstLag() {
  const session = useSession();
  const t = useT();
  const count = useRun(({ summary }) => summary?.nodes.length ?? 0);
  const nodes = Array.from({ length: count }, (_, node) => node);
  const worstAt = (atUs: number): number => {
    const known = nodes
      .map((node) => lagUsAt(session, node, atUs))
      .filter((us) => !Number.isNaN(us));
    return known.length === 0 ? Number.NaN : Math.max(...known);
  };
  const caption = (): string => {
    if (Number.isNaN(worstAt(runClock(session).cursorUs))) return '';
    const lagUs = Math.max(...nodes.map((node) => shownLag(session, node, 'us') || 0));
    return lagUs < TINY_US ? t('timeline.lagTiny') : formatDuration(lagUs);
  };
  return (
    <Lane row={{ title: t('timeline.lag'), spans: [] }}>
      <div className={styles.series} data-low data-testid="worst-lag">
        <LiveCanvas
          stamp={() =>
            `${session.frames.serial}/${Math.round(spanUs(currentView(session)))}/${Math.floor(currentView(session).fromUs / LAG_STEP_US)}`
          }
          draw={(surface) => {
            const samples = {
              stepUs: LAG_STEP_US,
              at: (step: number) => worstAt(step * LAG_STEP_US),
            };
            const look = { colour: surface.palette.colour.repl, least: SCALE_MIN_US, linePx: 2 };
            drawSamples(session, surface, currentView(session), samples, look);
          }}
        />
      </div>
      <span className={styles.atCursor}>
        <LiveText className={styles.caption} everyMs={500} read={caption} />
      </span>
    </Lane>
  );
}
