/** Builds the phase rows of the failover that the timeline shows. */
import { shownMs } from '../../../../model/protocol/failover/failoverPhases.ts';
import {
  originOf,
  type Episode,
  type EpisodePhase,
} from '../../../../model/protocol/failover/Episode.ts';
import { measurePhases, type MeasuredPhase } from '../../../charts/failover/measurePhases.ts';
import { groupDigits } from '../../../../model/base/groupDigits.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import type { T } from '../../shared/language/useT.ts';
import { explainElection, explainPhase, phaseName } from './phaseWords.ts';
import type { Workspace } from '../../../store/session/session.ts';

type NameOf = (node: number) => string;

export interface PhaseRow extends MeasuredPhase {
  readonly title: string;
  readonly explanation: string;
  /** The start of the failover, from which `formatLength` rounds. */
  readonly originUs: number;
}

/** Durations of at least this length are not shown in milliseconds, which would be hard to read. */
const LONG_US = 100_000_000;

/** Returns every phase of a failover, as its details list them. */
export function phaseRows(
  workspace: Workspace,
  t: T,
  episode: Episode,
  nowUs: number,
  nameOf: NameOf,
): readonly PhaseRow[] {
  return measurePhases(episode, nowUs).map((phase, at) => ({
    ...phase,
    title: phaseName(t, phase, episode),
    originUs: originOf(episode),
    explanation:
      at < episode.phases.length ? explainPhase(workspace, t, phase, episode, nameOf) : '',
  }));
}

/**
 * Returns the phases that get a track. The vote takes only milliseconds, so it shares one track with
 * the election delay.
 */
export function phaseTracks(
  t: T,
  episode: Episode,
  rows: readonly PhaseRow[],
  nameOf: NameOf,
): readonly PhaseRow[] {
  const own = rows.slice(0, episode.phases.length);
  const at = own.findIndex(({ name }) => name === 'delay');
  const delay = own[at];
  const vote = own[at + 1];
  if (delay === undefined || vote === undefined) return own;
  const hasBoth = delay.startUs >= 0 && vote.startUs >= 0;
  const election = {
    ...(vote.startUs < 0 ? delay : vote),
    ...(vote.state === 'blocked' && { state: vote.state, explanation: vote.explanation }),
    ...(hasBoth && { startUs: delay.startUs, expectedUs: delay.expectedUs }),
    title: t('failover.name_election'),
  };
  const won =
    delay.state === 'done' && vote.state === 'done'
      ? explainElection(t, episode, formatLength(delay, originOf(episode)), nameOf)
      : null;
  return own.toSpliced(at, 2, { ...election, explanation: won ?? election.explanation });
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
