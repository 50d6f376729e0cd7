/** Builds the phase rows and axis marks of the failover that the timeline shows. */
import { firstWriteAtUs } from '../../analysis/outcome.ts';
import { shownMs } from '../../charts/phases/failoverPhases.ts';
import { originOf, type Episode, type EpisodePhase } from '../../charts/failover/Episode.ts';
import { formatDuration, groupDigits } from '../../charts/time/formatTime.ts';
import type { AxisTick } from '../../charts/time/placeTicks.ts';
import type { TimeView } from '../../charts/time/TimeView.ts';
import type { T } from '../../i18n/useT.ts';
import type { Access } from '../../protocol/Availability.ts';
import { explainPhase, phaseName } from './phaseWords.ts';

type NameOf = (node: number) => string;

export interface PhaseRow extends EpisodePhase {
  readonly title: string;
  readonly explanation: string;
  /** Where the explanation is placed relative to the bar, chosen so that it has the most space. */
  readonly side: 'before' | 'over' | 'after';
  readonly isLongest: boolean;
}

const FAULT_WORDS = {
  'fault.kill': 'killed',
  'fault.pause': 'paused',
  'fault.powerCut': 'powerCut',
  'fault.cut': 'partitioned',
  'node.crashed': 'crashed',
  'node.exited': 'crashed',
} as const;
const NAMES_MAX = 2;
/** Durations of at least this length are not shown in milliseconds, which would be hard to read. */
const LONG_US = 100_000_000;

export function phaseRows(
  t: T,
  episode: Episode,
  { view, nowUs }: { readonly view: TimeView; readonly nowUs: number },
  nameOf: NameOf,
): readonly PhaseRow[] {
  const shareOf = (atUs: number): number => (atUs - view.fromUs) / (view.toUs - view.fromUs);
  const lengths = episode.phases.map(({ name, startUs, endUs }) =>
    endUs < 0 || name === 'reconfigure' ? 0 : endUs - startUs,
  );
  const longest = episode.endUs < 0 ? -1 : lengths.indexOf(Math.max(...lengths));
  return episode.phases.map((phase, at) => {
    const before = shareOf(phase.startUs);
    const after = Math.max(0, 1 - shareOf(phase.endUs < 0 ? nowUs : phase.endUs));
    return {
      ...phase,
      title: phaseName(t, phase, episode),
      explanation: explainPhase(t, phase, episode, nameOf),
      side: phase.state === 'blocked' ? (before > 0.55 ? 'before' : 'over') : sideOf(before, after),
      isLongest: at === longest,
    };
  });
}

/**
 * Chooses where to place a phase's explanation.
 * @param before the fraction of the row that is free before the bar
 * @param after the fraction of the row that is free after the bar
 */
function sideOf(before: number, after: number): PhaseRow['side'] {
  if (before < 0.42 && after < 0.52) return 'over';
  return before >= after ? 'before' : 'after';
}

/**
 * Formats a failover phase's duration. Its start and end are rounded to whole milliseconds since
 * the start of the failover, so that the phases add up to the total.
 */
export function formatLength(
  phase: Pick<EpisodePhase, 'startUs' | 'endUs'>,
  originUs: number,
): string {
  if (phase.endUs - phase.startUs >= LONG_US) return formatDuration(phase.endUs - phase.startUs);
  const ms = shownMs(phase, originUs);
  return ms < 1 ? '< 1 ms' : `${groupDigits(ms)} ms`;
}

/**
 * Returns the axis label for the fault that caused a failover, such as `A killed`. The label covers
 * all failovers that began at the same time as this one.
 */
export function startMark(
  t: T,
  episode: Episode,
  all: readonly Episode[],
  nameOf: NameOf,
): AxisTick {
  const { source, startUs } = episode;
  const word = startWord(source);
  const masters = all
    .filter((one) => one.startUs === startUs && startWord(one.source) === word)
    .map(({ master }) => master);
  const names =
    masters.length > NAMES_MAX
      ? t('failover.masters', { count: masters.length })
      : masters.map(nameOf).join(', ');
  return {
    value: startUs,
    label: t(`failover.start_${word}`, { names }),
    look: 'event',
  };
}

function startWord(source: Episode['source']) {
  if (source.kind === 'manual') return 'manual';
  const { faultKind } = source.kind === 'automatic' ? source.failover : source;
  const isOrdered = source.kind === 'automatic' && source.failover.isForced;
  const words: Partial<Record<string, (typeof FAULT_WORDS)[keyof typeof FAULT_WORDS]>> =
    FAULT_WORDS;
  return words[faultKind] ?? (isOrdered ? 'manual' : 'silent');
}

/** Returns the axis label for the start of an outage that precedes the fault, if there is one. */
export function leadInMarks(
  t: T,
  { phases, master }: Episode,
  nameOf: NameOf,
): readonly AxisTick[] {
  const [first] = phases;
  if (first?.name !== 'shutdown' && first?.name !== 'earlier') return [];
  const label = t(`failover.start_${first.name}`, { names: nameOf(master) });
  return [{ value: first.startUs, label, look: 'event' }];
}

export function endMark(t: T, episode: Episode, access: Access, nameOf: NameOf): AxisTick {
  const after = formatDuration(episode.endUs - originOf(episode));
  const label = t(`failover.end_${endWord(episode, access)}`, {
    after,
    name: nameOf(episode.successor),
  });
  return { value: episode.endUs, label, look: 'event' };
}

function endWord(episode: Episode, access: Access) {
  const { source, endUs, isReplaced, outage } = episode;
  // A manual failover ends when the old master unpauses its clients, which is after the promotion.
  if (source.kind === 'manual') return isReplaced ? 'completed' : 'ended';
  // Behind a partition, the outage begins later than the failover, and so is shorter.
  const isWholeOutage = outage?.fromUs === originOf(episode);
  const isFirstWrite =
    isReplaced && source.kind === 'automatic' && firstWriteAtUs(source.failover) === endUs;
  if (isFirstWrite && !isWholeOutage) return access === 'reads' ? 'firstRead' : 'firstWrite';
  if (outage?.toUs === endUs) return access === 'reads' ? 'readsResumed' : 'resumed';
  return isReplaced ? 'promoted' : 'ended';
}
