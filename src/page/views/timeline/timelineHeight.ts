/** The expanded timeline's height on a desktop. An ordinary single failover does not change it, and so moves nothing. */
import type { TrackName } from '../../store/layout.ts';
import { createWorkspaceStore } from '../../store/session/scoped.ts';

interface Needs {
  /** Whether the window is at most 800 px high. */
  readonly isShort: boolean;
  readonly tracks: readonly TrackName[];
  /** The number of rows of the rollout that is shown, or 0. */
  readonly rolloutRows: number;
  /** The number of rows that several faults need beyond the default ones. */
  readonly extraRows: number;
  /** Whether a panel is open that draws its what-if simulations on the timeline. */
  readonly hasWhatIfs: boolean;
}

export const neededRowsStore = createWorkspaceStore<Pick<Needs, 'rolloutRows' | 'extraRows'>>(
  () => ({
    rolloutRows: 0,
    extraRows: 0,
  }),
);

/** The height of a row once tracks are added. */
const ROW_PX = 20.5;
/** The height of a default row in a window that is not short. */
const TALL_ROW_PX = 25.5;
/** The number of rows that each track typically needs. */
const TRACK_ROWS: Readonly<Record<TrackName, number>> = {
  phases: 3,
  roles: 4,
  requests: 1,
  nodes: 12,
  lag: 5,
  fullSyncs: 1,
  migrations: 2,
  events: 8,
  details: 8,
};
const WHAT_IF_ROWS = 5;
/** The title, the axis and the legend of a rollout. */
const ROLLOUT_FRAME_PX = 100;
/** A rollout begins without the user's choice of tracks, so it leaves most room to the picture. */
const ROLLOUT_SHARE_MAX = 0.31;
const WINDOW_SHARE_MAX = 0.45;

export function defaultHeightPx(isShort: boolean): number {
  return isShort ? 146 : 172;
}

export function wantedHeightPx(needs: Needs, windowPx: number): number {
  const { isShort, tracks, rolloutRows, extraRows, hasWhatIfs } = needs;
  const leastPx = defaultHeightPx(isShort);
  const rolloutPx = Math.min(ROLLOUT_FRAME_PX + rolloutRows * ROW_PX, windowPx * ROLLOUT_SHARE_MAX);
  const basePx =
    rolloutRows === 0 ? leastPx + extraRows * (isShort ? ROW_PX : TALL_ROW_PX) : rolloutPx;
  const rows = tracks.reduce((sum, one) => sum + TRACK_ROWS[one], hasWhatIfs ? WHAT_IF_ROWS : 0);
  return Math.round(
    Math.max(leastPx, Math.min(basePx + rows * ROW_PX, windowPx * WINDOW_SHARE_MAX)),
  );
}
