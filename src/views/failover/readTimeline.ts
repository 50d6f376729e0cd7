/** Collects all the data that the failover timeline shows. */
import { isLargeCluster } from '../../charts/large/isLargeCluster.ts';
import { aftermathOf } from '../../charts/failover/aftermathOf.ts';
import { episodeKey, originOf, type Episode } from '../../charts/failover/Episode.ts';
import { frameEpisode, leadingEpisode } from '../../charts/failover/frameEpisode.ts';
import { serviceSpans } from '../../charts/failover/serviceSpans.ts';
import type { AxisTick } from '../../charts/time/placeTicks.ts';
import { FOLLOWED_SPAN_US, followView, spanUs, type TimeView } from '../../charts/time/TimeView.ts';
import type { TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import type { T } from '../../i18n/useT.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { traceStore } from '../../store/trace.ts';
import { FollowedModel } from '../runData/FollowedModel.ts';
import { fullSyncNote, fullSyncRows } from './fullSyncRows.ts';
import { networkRows, nodeRows, requestRows, type LaneFacts, type LaneRow } from './laneRows.ts';
import { listEpisodes } from './listEpisodes.ts';
import { endMark, leadInMarks, phaseRows, startMark, type PhaseRow } from './phaseRows.ts';
import { timeoutOf } from './phaseWords.ts';
import { AUTOMATIC, type TimelineChoice, type TimelineMode } from './timelineChoice.ts';

export interface Framed {
  readonly key: string;
  /** The failover's 0-based index among all failovers of the run. */
  readonly place: number;
  /** The start of the first phase, from which the axis counts. */
  readonly startUs: number;
  readonly endUs: number;
  readonly view: TimeView;
}

export interface TimelineData {
  readonly mode: TimelineMode;
  readonly framed: Framed | null;
  /** The keys of all failovers, in chronological order. */
  readonly episodes: readonly string[];
  readonly newestUs: number;
  readonly note: string;
  readonly marks: readonly AxisTick[];
  readonly phases: readonly PhaseRow[];
  readonly nodes: readonly LaneRow[];
  readonly requests: readonly LaneRow[];
}

export interface TimelineOptions {
  readonly t: T;
  readonly choice: TimelineChoice;
  readonly isNarrow: boolean;
  /**
   * The playback position. After a rewind, it is earlier than the latest time that the failover
   * timeline shows.
   */
  readonly cursorUs: number;
}

const MARKS_MAX = 12;
/** A loss gets its own mark if it follows the failover by this fraction of the visible range. */
const APART = 0.1;
const followed = new FollowedModel();

export function readTimeline(summary: RunSummary, options: TimelineOptions): TimelineData | null {
  const { t, isNarrow, cursorUs } = options;
  const episodes = listEpisodes({
    summary,
    lanes: () => (isLargeCluster(summary.nodes.length) ? [] : (followed.read(0)?.lanes ?? [])),
    eventAt: (seq) => traceStore.getState().list.bySeq(seq),
  });
  const newestUs = episodes.at(-1)?.startUs ?? -1;
  const isOutdated = options.choice.mode !== 'whole' && newestUs > options.choice.newestUs;
  const choice = isOutdated ? AUTOMATIC : options.choice;
  const leading = leadingEpisode(episodes, cursorUs);
  const chosen = episodes.find((one) => episodeKey(one) === choice.episode) ?? leading;
  const episode = (choice.mode === 'failover' ? chosen : undefined) ?? null;
  const mode = episode === null && choice.mode === 'failover' ? 'live' : choice.mode;
  const model = followed.read(chosen?.master ?? 0);
  if (model === null) return null;
  const view =
    episode === null
      ? viewOfRows(mode, cursorUs)
      : viewOfEpisode(episode, episodes, summary, model);
  const facts = { t, summary, model, view, episode, isNarrow, trace: traceStore.getState().list };
  return {
    mode,
    framed: episode && framedOf(episode, episodes, view),
    episodes: episodes.map(episodeKey),
    newestUs,
    note: episode === null ? idleNote(facts, episodes.length) : noteOf(t, episode, summary),
    marks: episode === null ? faultMarks(t, episodes) : episodeMarks(facts, episode, episodes),
    phases: episode === null ? [] : phaseRows(t, episode, { view, nowUs: summary.nowUs }, nameOf),
    nodes: [...nodeRows(facts), ...networkRows(facts), ...fullSyncRows(facts)],
    requests: requestRows(facts),
  };
}

function viewOfEpisode(
  episode: Episode,
  all: readonly Episode[],
  summary: RunSummary,
  model: TimelineModel,
): TimeView {
  const service = serviceSpans(summary, new Set(summary.shards.keys()));
  const nextUs = all.find(({ startUs }) => startUs > episode.startUs)?.startUs ?? Infinity;
  return frameEpisode(episode, summary.nowUs, aftermathOf(episode, model, service, nextUs));
}

function framedOf(episode: Episode, all: readonly Episode[], view: TimeView): Framed {
  const [startUs, { endUs }] = [originOf(episode), episode];
  return { key: episodeKey(episode), place: all.indexOf(episode), startUs, endUs, view };
}

/** Returns the time range that is visible in the current animation frame. */
export function viewAt(
  { mode, framed }: TimelineData,
  cursorUs: number,
  knownUs: number,
): TimeView {
  if (framed !== null) return framed.view;
  const typical = { fromUs: 0, toUs: FOLLOWED_SPAN_US };
  if (mode === 'whole') return { fromUs: 0, toUs: Math.max(typical.toUs, knownUs * 1.04) };
  // Keep the visible range fixed while the cursor is dragged back within it.
  const newest = followView(typical, knownUs, { startUs: 0, headUs: knownUs });
  return cursorUs >= newest.fromUs
    ? newest
    : followView(typical, cursorUs, { startUs: 0, headUs: knownUs });
}

/**
 * Returns the time range for which the timeline's rows are built. It is wider than the visible
 * range and advances in steps, so that the rows rarely need rebuilding.
 */
function viewOfRows(mode: TimelineMode, cursorUs: number): TimeView {
  const steps = mode === 'whole' ? 0 : Math.floor(cursorUs / FOLLOWED_SPAN_US) - 1;
  return { fromUs: steps * FOLLOWED_SPAN_US, toUs: Infinity };
}

function idleNote(facts: LaneFacts, count: number): string {
  return (count === 0 ? fullSyncNote(facts) : null) ?? facts.t('failover.count', { count });
}

function noteOf(t: T, { source, master }: Episode, { nodes, shards }: RunSummary): string {
  if (source.kind !== 'automatic') return t(`failover.note_${source.kind}`);
  const { letter = '' } = shards[nodes[master]?.shard ?? -1] ?? {};
  const about = timeoutOf(source.failover);
  const note = t(
    about.timeout === about.defaultTimeout ? 'failover.note_default' : 'failover.note_timeout',
    about,
  );
  return shards.length > 1 ? t('failover.note_shard', { letter, note }) : note;
}

function faultMarks(t: T, episodes: readonly Episode[]): readonly AxisTick[] {
  const distinct = [...new Map(episodes.map((one) => [one.startUs, one])).values()];
  return distinct
    .slice(-MARKS_MAX)
    .toReversed()
    .map((one) => startMark(t, one, episodes, nameOf));
}

function episodeMarks(
  { t, summary, model, view }: LaneFacts,
  episode: Episode,
  all: readonly Episode[],
): readonly AxisTick[] {
  const lostUs = Math.min(
    ...model.shards.map(({ lost }) => {
      const at = lost.firstFrom(episode.startUs);
      return at < lost.count ? (lost.times[at] as number) : Infinity;
    }),
  );
  const loss: AxisTick = { value: lostUs, label: t('failover.lossMark'), look: 'event' };
  return [
    ...(episode.endUs < 0 ? [] : [endMark(t, episode, summary.availability.judgedBy, nameOf)]),
    ...leadInMarks(t, episode, nameOf),
    startMark(t, episode, all, nameOf),
    ...(lostUs <= view.toUs && lostUs > episode.endUs + spanUs(view) * APART ? [loss] : []),
  ];
}
