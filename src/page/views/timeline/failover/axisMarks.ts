/** The marks on the timeline's axis: the faults in view, and the end of the framed failover. */
import { formatDuration } from '../../../../model/base/formatTime.ts';
import type { Access } from '../../../../model/protocol/Availability.ts';
import { originOf, type Episode } from '../../../../model/protocol/failover/Episode.ts';
import { firstWriteOnWinnerAtUs } from '../../../../model/protocol/failover/outages.ts';
import type { FailoverPhases } from '../../../../model/protocol/failover/Failover.ts';
import { formatList } from '../../../../text/i18n/translate.ts';
import { episodesIn, hasOtherShards } from '../../../charts/failover/frameEpisode.ts';
import type { AxisMark } from '../../../charts/time/groupMarks.ts';
import type { AxisTick } from '../../../charts/time/placeTicks.ts';
import { spanUs } from '../../../charts/time/TimeView.ts';
import { bidiIsolate } from '../../../../model/base/bidiIsolate.ts';
import { replayedTestOf } from '../../../store/failedTest.ts';
import { hidesCause } from '../../../store/challenge/rules.ts';
import { nameOf, namesOf } from '../../../store/nodeNames.ts';
import { faultLabel } from '../../shared/labels/eventText.ts';
import type { T } from '../../shared/language/useT.ts';
import { isLossShown } from './isLossShown.ts';
import { grainOf, type LaneFacts } from './laneRows.ts';
import type { TraceEvent } from '../../../../model/protocol/Trace.ts';
import { MESSAGE_WAIT_US } from '../../../../model/protocol/faults/messageTypes.ts';
import { TICK_US } from '../../../../model/protocol/failover/phase.ts';
import { nameClients } from '../../../../text/sentences/headline/nameSide.ts';
import { lessonStore } from '../../../store/lesson/lesson.ts';
import type { RunSession, Workspace } from '../../../store/session/session.ts';

const FAULT_WORDS = {
  'fault.kill': 'killed',
  'fault.pause': 'paused',
  'fault.powerCut': 'powerCut',
  'fault.cut': 'partitioned',
  'node.crashed': 'crashed',
  'node.exited': 'crashed',
} as const;
/** The injected events that end a fault. */
const REPAIRS: ReadonlySet<string> = new Set([
  'fault.clientResume',
  'fault.clockRight',
  'fault.diskFree',
  'fault.heal',
  'fault.nameBack',
  'fault.powerOn',
  'fault.replicaRestored',
  'fault.restart',
  'fault.resume',
]);
const NAMES_MAX = 2;
/** The lines of two marks are at least this many grains apart, on average. */
const MARK_GRAINS = 3;
/** A loss gets its own mark if it follows the failover by this fraction of the visible range. */
const APART = 0.1;

/** Returns the marks in the order in which they get room for their labels. */
export function axisMarks(session: RunSession, facts: LaneFacts): readonly AxisMark[] {
  const { t, summary, episode, view } = facts;
  const faults = faultsIn(session.workspace, facts);
  const shown = episodesIn(summary.episodes, view);
  const startOf = (one: Episode): AxisMark => {
    const cut = faults.find((fault) => fault.atUs === one.startUs && isLinkCut(fault));
    const mark = startMark(session, t, one, summary.episodes);
    return cut && startWord(one.source) === 'partitioned'
      ? { ...mark, label: labelOf(session, t, cut), shorter: [t('failover.partition')] }
      : mark;
  };
  const others = new Map(shown.map((one) => [one.startUs, one]));
  others.delete(episode?.startUs ?? -1);
  const starts = [...others.values()].toReversed().map((one) => ({ ...startOf(one), faults: 1 }));
  const own = episode && [
    ...(episode.endUs < 0 ? [] : [endMark(session, facts, episode)]),
    ...leadInMarks(session, t, episode),
    startOf(episode),
  ];
  const unnamed = faults.filter((fault) => !beginsEpisode(fault, shown));
  const marks = [
    ...(own ?? []),
    ...starts,
    ...(episode ? lossMarks(facts, episode) : []),
    ...faultMarks(session, facts, unnamed).toReversed(),
  ];
  return [...marks, ...strikeMarks(session, t, marks)];
}

/** Marks where a failed test's fault struck, unless that fault has its own mark, as a crash has. */
function strikeMarks(session: RunSession, t: T, others: readonly AxisMark[]): readonly AxisMark[] {
  const failure = replayedTestOf(session.state);
  if (failure === null || others.some(({ value }) => value === failure.atUs)) return [];
  const label = t('timeline.markStrike', { fault: bidiIsolate(failure.fault) });
  return [{ value: failure.atUs, label, look: 'event', faults: 1 }];
}

/** In a challenge, finding the fault is the learner's task. */
function faultsIn(
  workspace: Workspace,
  { model: { faults }, view, trace }: LaneFacts,
): readonly TraceEvent[] {
  if (hidesCause(lessonStore.get(workspace))) return [];
  const first = faults.firstFrom(view.fromUs - MESSAGE_WAIT_US);
  return [...faults.refs.subarray(first, faults.firstFrom(view.toUs))]
    .flatMap((seq) => trace.bySeq(seq) ?? [])
    .map((fault) => ('message' in fault.facts ? atItsMessage(fault, trace) : fault))
    .filter(({ atUs }) => atUs >= view.fromUs && atUs < view.toUs)
    .toSorted((a, b) => a.atUs - b.atUs);
}

/** A message fault waits for its message. Once it has delayed or lost one, its mark is at that time. */
function atItsMessage(fault: TraceEvent, trace: LaneFacts['trace']): TraceEvent {
  for (let seq = fault.seq + 1; ; seq++) {
    const event = trace.bySeq(seq);
    if (!event || event.atUs >= fault.atUs + MESSAGE_WAIT_US) return fault;
    if (event.cause === fault.seq) return { ...fault, atUs: event.atUs };
  }
}

/** Whether the mark at the start of a failover already stands for this fault. */
function beginsEpisode({ kind, node, atUs }: TraceEvent, episodes: readonly Episode[]): boolean {
  const begun = episodes.filter(({ startUs }) => startUs === atUs);
  // A site's replicas fail with its masters, whose mark is a count already.
  if (begun.length > NAMES_MAX || (node < 0 && begun.length > 0)) return true;
  // A server acts on SIGTERM at its next cron tick, which has the mark of its episode.
  return episodes.some(
    (one) =>
      one.master === node &&
      (one.startUs === atUs ||
        (kind === 'fault.shutdown' && Math.abs(originOf(one) - atUs) <= 2 * TICK_US)),
  );
}

/** Faults that are too close to be drawn apart share a mark, which counts them. */
function faultMarks(
  session: RunSession,
  { t, view }: LaneFacts,
  faults: readonly TraceEvent[],
): readonly AxisMark[] {
  const steps = new Map<number, { readonly first: TraceEvent; faults: number; repairs: number }>();
  for (const fault of faults) {
    const at = Math.floor(fault.atUs / Math.max(1, MARK_GRAINS * grainOf(view)));
    const step = steps.get(at) ?? { first: fault, faults: 0, repairs: 0 };
    step[REPAIRS.has(fault.kind) ? 'repairs' : 'faults']++;
    steps.set(at, step);
  }
  return [...steps.values()].map(({ first, ...counts }) => {
    const isSingle = counts.faults + counts.repairs === 1;
    return {
      value: first.atUs,
      label: isSingle ? labelOf(session, t, first) : countFaults(t, counts.faults, counts.repairs),
      look: 'event',
      ...counts,
      ...(isSingle && isLinkCut(first) && { shorter: [t('failover.partition')] }),
    };
  });
}

/** Labels several marks together. Repairs are counted only if there is no fault among them. */
export function countFaults(t: T, faults: number, repairs: number): string {
  return faults > 0
    ? t('timeline.markFaults', { count: faults })
    : t('timeline.markRepairs', { count: repairs });
}

/** A cut may be partial or one-way, and then isolates no node. */
function labelOf(session: RunSession, t: T, fault: TraceEvent): string {
  if (fault.kind !== 'fault.cut') return faultLabel(session, fault, namesOf(session), t);
  if (!isLinkCut(fault)) return t('failover.partition');
  const { from, to } = fault.facts;
  return t('timeline.markLinkCut', {
    from: nameOf(session, Number(from)),
    to: nameOf(session, Number(to)),
  });
}

/** Whether a fault cuts only the link between two nodes. */
function isLinkCut({ kind, facts }: TraceEvent): boolean {
  return (
    kind === 'fault.cut' && [facts['from'], facts['to']].every((side) => /^\d+$/.test(String(side)))
  );
}

function lossMarks({ t, summary, model, view }: LaneFacts, episode: Episode): readonly AxisTick[] {
  const lostUs = Math.min(
    ...model.shards.map(({ lost }) => {
      const at = lost.firstFrom(episode.startUs);
      return at < lost.count ? (lost.times[at] as number) : Infinity;
    }),
  );
  const isApart = lostUs <= view.toUs && lostUs > episode.endUs + spanUs(view) * APART;
  const loss: AxisTick = { value: lostUs, label: t('failover.lossMark'), look: 'event' };
  return isApart && isLossShown(summary, lostUs) ? [loss] : [];
}

/**
 * Returns the axis label for the fault that caused a failover, such as `A killed`. The label covers
 * all failovers that began at the same time as this one.
 */
function startMark(session: RunSession, t: T, episode: Episode, all: readonly Episode[]): AxisTick {
  const { source, startUs } = episode;
  const word = startWord(source);
  const alike = all.filter((one) => one.startUs === startUs && startWord(one.source) === word);
  const masters = [...new Set(alike.map(({ master }) => master))];
  const names =
    masters.length > NAMES_MAX
      ? t('failover.masters', { count: masters.length })
      : formatList(t, masters.map(namesOf(session)));
  return {
    value: startUs,
    label: t(`failover.start_${word}`, { names }),
    look: 'event',
  };
}

function startWord(source: Episode['source']) {
  if (source.kind === 'manual') return 'manual';
  const { faultKind } = source.kind === 'automatic' ? source.failover : source;
  const isOrdered = source.kind === 'automatic' && beganWithOrder(source.failover);
  const words: Partial<Record<string, (typeof FAULT_WORDS)[keyof typeof FAULT_WORDS]>> =
    FAULT_WORDS;
  return words[faultKind] ?? (isOrdered ? 'manual' : 'silent');
}

/** Any other failover began with its master's silence, even if an operator completed it. */
function beganWithOrder(failover: FailoverPhases): boolean {
  if (failover.by !== 'sentinels' || !failover.isForced) return false;
  return failover.sdownAtUs < 0 || failover.sdownAtUs > failover.startedAtUs;
}

/** Returns the axis label for the start of an outage that precedes the fault, if there is one. */
function leadInMarks(session: RunSession, t: T, { phases, master }: Episode): readonly AxisTick[] {
  const [first] = phases;
  if (first?.name !== 'shutdown' && first?.name !== 'earlier') return [];
  const label = t(`failover.start_${first.name}`, { names: nameOf(session, master) });
  return [{ value: first.startUs, label, look: 'event' }];
}

function endMark(session: RunSession, { t, summary, view }: LaneFacts, episode: Episode): AxisMark {
  const { judgedBy, outages } = summary.availability;
  const { endUs, outage, shard, successor } = episode;
  const word = endWord(episode, judgedBy);
  const params = {
    after: formatDuration(endUs - originOf(episode)),
    name: nameOf(session, successor),
    shard: summary.shards[shard]?.letter ?? '',
  };
  const mark = (label: string): AxisMark => {
    const shorter = label.endsWith(params.after) ? [`+${params.after}`, ''] : [''];
    return { value: endUs, label, shorter, look: 'event' };
  };
  if (word !== 'resumed' && word !== 'readsResumed') return mark(t(`failover.end_${word}`, params));
  if (outage?.instances !== undefined)
    return mark(
      t('failover.end_recoveredFor', { ...params, clients: nameClients(outage.instances, t) }),
    );
  // An outage that began later than its failover has its own length in its bar.
  if (outage?.fromUs !== originOf(episode)) return mark(t(`failover.end_${word}Later`, params));
  const isPartial =
    outages.some(({ fromUs, isOver }) => !isOver && fromUs < endUs) ||
    hasOtherShards(episode, episodesIn(summary.episodes, view));
  return mark(t(isPartial ? `failover.end_${word}On` : `failover.end_${word}`, params));
}

function endWord(episode: Episode, access: Access) {
  const { source, endUs, isReplaced, outage } = episode;
  // A manual failover ends when the old master unpauses its clients, which is after the promotion.
  if (source.kind === 'manual') return isReplaced ? 'completed' : 'ended';
  // Behind a partition, the outage begins later than the failover, and so is shorter.
  const isWholeOutage = outage?.fromUs === originOf(episode);
  const isFirstWrite =
    isReplaced && source.kind === 'automatic' && firstWriteOnWinnerAtUs(source.failover) === endUs;
  if (isFirstWrite && !isWholeOutage && !hasEarlierWrite(source.failover, endUs))
    return access === 'reads' ? 'firstRead' : 'firstWrite';
  if (outage?.toUs === endUs) return access === 'reads' ? 'readsResumed' : 'resumed';
  return isReplaced && !isFirstWrite ? 'promoted' : 'ended';
}

/** Allows for the write log's rounding to milliseconds, and for the reply's way to the client. */
const REPLY_US = 10_000;

/** A failover ends when the last client instance that it serves recovers. Another instance may have reached the new master long before. */
function hasEarlierWrite({ winnerWriteAtUs = Infinity }: FailoverPhases, endUs: number): boolean {
  return winnerWriteAtUs < endUs - REPLY_US;
}
