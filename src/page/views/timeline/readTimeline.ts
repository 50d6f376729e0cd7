/** Collects the data that the timeline shows. */
import { aftermathOf } from '../../charts/failover/aftermathOf.ts';
import { episodeKey, originOf, type Episode } from '../../../model/protocol/failover/Episode.ts';
import {
  frameEpisode,
  leadingEpisode,
  withEarlierEpisodes,
} from '../../charts/failover/frameEpisode.ts';
import { framePart, rolloutParts, type RolloutPart } from '../../charts/failover/rolloutParts.ts';
import { serviceSpans } from '../../charts/failover/serviceSpans.ts';
import type { AxisMark } from '../../charts/time/groupMarks.ts';
import type { TimeView } from '../../charts/time/TimeView.ts';
import type { TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import type { T } from '../shared/language/useT.ts';
import { SERVER_LABELS } from '../../../model/protocol/servers/serverNames.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import { knownSeconds } from '../../store/clientSeconds.ts';
import type { TrackName } from '../../store/layout.ts';
import { traceStore } from '../../store/trace.ts';
import { dropSpans } from './failover/dropSpans.ts';
import { fullSyncNote, fullSyncRows } from './failover/fullSyncRows.ts';
import {
  networkRows,
  nodeRows,
  type LaneFacts,
  type LaneRow,
  type LaneSpan,
} from './failover/laneRows.ts';
import { axisMarks } from './failover/axisMarks.ts';
import { phaseRows, phaseTracks, type PhaseRow } from './failover/phaseRows.ts';
import { failedElectionRows, promotionRows } from './failover/electionRows.ts';
import { migrationRowsAtFault } from './failover/migrationRows.ts';
import { operationRows } from './failover/operationRows.ts';
import { timeoutOf } from './failover/phaseWords.ts';
import { affectedRows, allShardsRow, phasesTitle, requestRows } from './failover/requestRows.ts';
import { rolloutNodeRows, rolloutNote, rolloutWriteRows } from './failover/rolloutRows.ts';
import { FollowedModel } from '../shared/runData/FollowedModel.ts';
import {
  AUTOMATIC,
  rowsRange,
  viewOf,
  type Framing,
  type TimelineChoice,
  type Zoom,
} from './camera.ts';
import { resolveChoice } from './resolveChoice.ts';
import {
  chooseLoadTracks,
  givesWayToLoad,
  loadNote,
  rowsBesideLoad,
  type LoadTrack,
} from './loadRows.ts';
import { applicationRows } from './failover/applicationRows.ts';
import type { RunSession } from '../../store/session/session.ts';
import { perRun } from '../../store/session/scoped.ts';
import { namesOf } from '../../store/nodeNames.ts';

/**
 * The `player` has three rows with brief labels, and `full` is its expanded form. A `lesson` shows only
 * the failover's phases and their effect on writes. A `strip` has the writes to the affected shards, and
 * a `bar` is one row for all shards, without text.
 */
export type TimelineLook = 'full' | 'player' | 'lesson' | 'strip' | 'bar';

export interface Framed {
  /** The start of the first phase or of the rollout, from which the axis counts. */
  readonly startUs: number;
  readonly endUs: number;
  readonly view: TimeView;
}

export interface PhaseTrackRow extends PhaseRow {
  readonly isLongest: boolean;
  /** The last event on the failover's chain of causes up to the end of the phase, or -1. */
  readonly seq: number;
}

export interface TimelineRows {
  readonly nodes: readonly LaneRow[];
  readonly requests: readonly LaneRow[];
  readonly added: readonly LaneRow[];
  /** The nodes that the lag track shows. */
  readonly replicas: readonly number[];
}

export interface TimelineData extends Framing, TimelineRows {
  readonly framed: Framed | null;
  /** The keys of all failovers, in chronological order. */
  readonly episodes: readonly string[];
  /** The keys of the parts of all rollouts, in chronological order. */
  readonly rollouts: readonly string[];
  /** The kind of the framed rollout or, if none is framed, of the last one. */
  readonly rolloutKind: 'rollout' | 'upgrade';
  /** The key of the failover that the details describe, even if the range does not frame it. */
  readonly detailed: string | null;
  readonly note: string;
  readonly marks: readonly AxisMark[];
  readonly phaseTracks: readonly PhaseTrackRow[];
  /** The rows for a migration, failed elections or other promotions during the failover that is shown. */
  readonly context: readonly LaneRow[];
  /** The number of rows by which the timeline grows. It is 0 for an ordinary single failover. */
  readonly extraRows: number;
  /** It names the shard if the phases of other failovers are in view too. */
  readonly phasesTitle: string;
  /** The reasons for drops in successful requests, or null if that track is not shown. */
  readonly drops: readonly LaneSpan[] | null;
  /** The timeout that the shown failover waited for, if it is an automatic one. */
  readonly timeout: ReturnType<typeof timeoutOf> | null;
  /** The tracks of the subject "load", which take the place of default rows. */
  readonly load: readonly LoadTrack[];
}

export interface TimelineOptions {
  readonly t: T;
  readonly choice: TimelineChoice;
  /** A node whose shard's failover is shown unless the user has chosen another. */
  readonly preferred?: number;
  readonly isNarrow: boolean;
  /** The playback position. After a rewind, it is earlier than the summary's time. */
  readonly cursorUs: number;
  readonly look?: TimelineLook;
  readonly zoom?: Zoom | null;
  /** Whether the picture's subject is the load. */
  readonly hasLoad?: boolean;
  /** The tracks that the user has added. */
  readonly tracks?: readonly TrackName[];
  /** Adds the optional tracks to the default rows. */
  readonly add?: (rows: TimelineRows, facts: LaneFacts) => TimelineRows;
}

/** A small window shows this many rows. If a rollout would have more, its shards share one row. */
const ROLLOUT_ROWS_MAX = 9;
/** The default timeline has room for this many rows, including the phases. */
const DEFAULT_ROWS = 3;
/** With more rows than these beyond the default ones, the timeline scrolls. */
const EXTRA_ROWS_MAX = 2;
const ROW_COUNTS = { full: DEFAULT_ROWS, player: DEFAULT_ROWS, lesson: 2, strip: 1, bar: 1 };
const followedOf = perRun((session) => new FollowedModel(session));

export function readTimeline(
  session: RunSession,
  summary: RunSummary,
  options: TimelineOptions,
): TimelineData | null {
  const { t, isNarrow, cursorUs, look = 'full', zoom = null, hasLoad = false } = options;
  const tracks = look === 'full' ? (options.tracks ?? []) : [];
  const { episodes } = summary;
  const parts = rolloutParts(summary.supervisor?.rollouts ?? []);
  const { choice, newestUs, part } = resolveChoice(options.choice, episodes, parts, cursorUs);
  const chosen =
    episodeOf(summary, choice.episode) ??
    preferredEpisode(summary, choice.focus ?? options.preferred, cursorUs);
  const isPassed = hasLoad && choice === AUTOMATIC && givesWayToLoad(summary, chosen, cursorUs);
  const episode = (choice.mode === 'failover' && !isPassed ? chosen : undefined) ?? null;
  const isEmpty = choice.mode !== 'whole' && episode === null && part === null;
  const mode = isEmpty ? 'live' : choice.mode;
  const model = followedOf(session).read(
    part?.steps.flatMap(({ nodes }) => nodes) ?? chosen?.master ?? 0,
  );
  if (model === null) return null;
  const framed = part
    ? framedPart(part, summary)
    : episode && framedOf(episode, viewOfEpisode(episode, episodes, summary, model));
  const visible = viewOf(session, { mode, framed }, zoom, cursorUs, summary.nowUs);
  const view = visible === framed?.view ? visible : rowsRange(visible);
  const trace = traceStore.get(session).list;
  const seconds = knownSeconds(session);
  const isBrief = look === 'player';
  const facts = { t, summary, model, view, episode, isNarrow, cursorUs, seconds, trace, isBrief };
  const load = hasLoad && part === null ? chooseLoadTracks(facts, ROW_COUNTS[look]) : [];
  const context = load.length === 0 ? contextRows(facts, look, tracks) : [];
  const usual = part ? rolloutRows(facts, part, look) : defaultRows(facts, look, tracks, context);
  const hasUsual = load.length === 0 || options.add;
  const rows = hasUsual ? usual : { ...usual, ...rowsBesideLoad(facts, ROW_COUNTS[look]) };
  const hasDrops = tracks.includes('requests') && summary.clients.ok > 0 && part === null;
  return {
    mode,
    episode: part?.key ?? (episode && episodeKey(episode)),
    newestUs,
    framed,
    episodes: episodes.map(episodeKey),
    rollouts: parts.map(({ key }) => key),
    rolloutKind: (part ?? parts.at(-1))?.rollout.server === undefined ? 'rollout' : 'upgrade',
    detailed: chosen === undefined ? null : episodeKey(chosen),
    ...(part ? captionsOfPart(t, part) : captionsOf(session, facts)),
    ...(load.length > 0 && episode === null && { note: loadNote(facts) }),
    phaseTracks:
      episode === null || ROW_COUNTS[look] === 1 ? [] : phaseTracksOf(session, facts, episode),
    phasesTitle: phasesTitle(facts),
    context,
    extraRows: episode === null || look === 'lesson' ? 0 : countExtraRows(context, rows),
    load,
    timeout: episode?.source.kind === 'automatic' ? timeoutOf(episode.source.failover) : null,
    drops: hasDrops && load.length === 0 ? dropSpans(facts) : null,
    ...(options.add?.(rows, facts) ?? rows),
  };
}

type Captions = Pick<TimelineData, 'note' | 'marks'>;

function captionsOf(session: RunSession, facts: LaneFacts): Captions {
  const { t, summary, episode } = facts;
  const note = episode === null ? idleNote(facts) : noteOf(t, episode, summary);
  return { note, marks: axisMarks(session, facts) };
}

function captionsOfPart(t: T, part: RolloutPart): Captions {
  const { server } = part.rollout;
  const label =
    server === undefined
      ? t('failover.start_rollout')
      : t('failover.start_upgrade', { server: SERVER_LABELS[server] });
  return {
    note: rolloutNote(t, part),
    marks: [{ value: part.rollout.startedAtUs, label, look: 'event' }],
  };
}

function framedPart(part: RolloutPart, { availability, nowUs }: RunSummary): Framed {
  const view = framePart(part, availability.outages, nowUs);
  return { startUs: part.rollout.startedAtUs, endUs: part.endUs, view };
}

function rolloutRows(facts: LaneFacts, part: RolloutPart, look: TimelineLook): TimelineRows {
  const all =
    ROW_COUNTS[look] === 1 ? [] : [...rolloutNodeRows(facts, part), ...networkRows(facts)];
  const nodes = look === 'player' ? latestSteps(facts, part) : all;
  const hasRoom = look === 'full' && nodes.length + facts.summary.shards.length <= ROLLOUT_ROWS_MAX;
  const requests = rolloutWriteRows(facts, facts.summary.episodes, !hasRoom);
  return { nodes, requests, added: [], replicas: [] };
}

/** Returns the rows of the nodes that a rollout has reached last, as many as fit above the writes. */
function latestSteps(facts: LaneFacts, part: RolloutPart): readonly LaneRow[] {
  const begun = part.steps.flatMap(({ nodes, beganAtUs }) => (beganAtUs < 0 ? [] : nodes));
  const end = Math.max(DEFAULT_ROWS - 1, begun.length);
  return rolloutNodeRows(facts, part).slice(end - (DEFAULT_ROWS - 1), end);
}

export function episodeOf(summary: RunSummary, key: string | null): Episode | null {
  return summary.episodes.find((one) => episodeKey(one) === key) ?? null;
}

/** Returns the most relevant failover, if possible of the shard that the user has selected. */
function preferredEpisode(
  summary: RunSummary,
  focus: number | undefined,
  cursorUs: number,
): Episode | undefined {
  const { nodes, episodes: all } = summary;
  const own = all.filter(({ shard }) => shard === nodes[focus ?? -1]?.presentShard);
  return leadingEpisode(own, cursorUs) ?? leadingEpisode(all, cursorUs);
}

function defaultRows(
  facts: LaneFacts,
  look: TimelineLook,
  tracks: readonly TrackName[],
  context: readonly LaneRow[],
): TimelineRows {
  const none = { nodes: [], added: [], replicas: [] };
  const [application] = applicationRows(facts);
  if (look === 'bar') return { ...none, requests: [application ?? allShardsRow(facts)] };
  if (look === 'strip')
    return { ...none, requests: application ? [application] : affectedRows(facts) };
  if (look === 'lesson')
    return { ...none, requests: application ? [application] : requestRows(facts).slice(0, 1) };
  const ofShards = look === 'player' && context.length > 0 ? affectedRows : requestRows;
  const requests = application ? [application, ...affectedRows(facts)] : ofShards(facts);
  const causes = [...networkRows(facts), ...operationRows(facts), ...fullSyncRows(facts)];
  if (tracks.includes('roles') || tracks.includes('nodes'))
    return { ...none, requests, nodes: [...nodeRows(facts), ...causes] };
  // Network faults, operations and full syncs take the rows that the phases and the writes leave free.
  const taken = requests.length + (look === 'player' ? context.length : 0);
  const free = DEFAULT_ROWS - taken - (facts.episode === null ? 0 : 1);
  return { ...none, requests, nodes: causes.slice(0, Math.max(0, free)) };
}

function contextRows(
  facts: LaneFacts,
  look: TimelineLook,
  tracks: readonly TrackName[],
): readonly LaneRow[] {
  const { episode } = facts;
  if (episode === null || look === 'lesson' || look === 'bar') return [];
  return [
    ...(tracks.includes('migrations') ? [] : migrationRowsAtFault(facts, episode)),
    ...promotionRows(facts, episode),
    ...failedElectionRows(facts, episode),
  ];
}

function countExtraRows(context: readonly LaneRow[], { requests }: TimelineRows): number {
  if (context.length === 0 && requests.every(({ phases }) => phases === undefined)) return 0;
  const wanted = 1 + context.length + requests.length;
  return Math.max(0, Math.min(EXTRA_ROWS_MAX, wanted - DEFAULT_ROWS));
}

function phaseTracksOf(
  session: RunSession,
  { t, summary, trace }: LaneFacts,
  episode: Episode,
): readonly PhaseTrackRow[] {
  const rows = phaseTracks(
    t,
    episode,
    phaseRows(session.workspace, t, episode, summary.nowUs, namesOf(session)),
    namesOf(session),
  );
  const lengths = rows.map(({ isParallel, startUs, endUs }) =>
    endUs < 0 || isParallel ? 0 : endUs - startUs,
  );
  const longest = episode.endUs < 0 ? -1 : lengths.indexOf(Math.max(...lengths));
  const chain = episode.source.kind === 'automatic' ? episode.source.failover.chain : [];
  // In a large run, an event may be missing because it was merged into an equivalent one.
  const events = chain.flatMap((seq) => trace.bySeq(seq) ?? []);
  return rows.map((row, at) => ({
    ...row,
    isLongest: at === longest,
    seq: events.findLast(({ atUs }) => row.endUs < 0 || atUs <= row.endUs)?.seq ?? -1,
  }));
}

function viewOfEpisode(
  episode: Episode,
  all: readonly Episode[],
  summary: RunSummary,
  model: TimelineModel,
): TimeView {
  const service = serviceSpans(summary, new Set(summary.shards.keys()));
  const nextUs = all.find(({ startUs }) => startUs > episode.startUs)?.startUs ?? Infinity;
  const own = frameEpisode(episode, summary.nowUs, aftermathOf(episode, model, service, nextUs));
  return withEarlierEpisodes(own, episode, all);
}

function framedOf(episode: Episode, view: TimeView): Framed {
  const startUs = originOf(episode);
  const { endUs } = episode;
  return { startUs, endUs, view };
}

function idleNote(facts: LaneFacts): string {
  const { episodes } = facts.summary;
  const count = episodes.filter((one) => one.isReplaced && !one.isSuccessorRestarted).length;
  if (count < episodes.length) return facts.t('failover.countCompleted', { count });
  return (count === 0 ? fullSyncNote(facts) : null) ?? facts.t('failover.count', { count });
}

function noteOf(t: T, { source, shard }: Episode, { shards }: RunSummary): string {
  if (source.kind !== 'automatic') return t(`failover.note_${source.kind}`);
  const { letter = '' } = shards[shard] ?? {};
  const about = timeoutOf(source.failover);
  const note = t(
    about.timeout === about.defaultTimeout ? 'failover.note_default' : 'failover.note_timeout',
    about,
  );
  return shards.length > 1 ? t('failover.note_shard', { letter, note }) : note;
}
