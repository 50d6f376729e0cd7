/** The name of each failover phase, and the sentence that explains it on the timeline. */
import type { Episode, EpisodePhase } from '../../../../model/protocol/failover/Episode.ts';
import { TICK_US } from '../../../../model/protocol/failover/phase.ts';
import type { T } from '../../shared/language/useT.ts';
import { describeObstacle } from '../../../../text/sentences/headline/obstacleWords.ts';
import { respaced } from '../../../../text/sentences/respaced.ts';
import { CLIENT_REASONS, type OutagePhase } from '../../../../model/protocol/Availability.ts';
import { DEFAULT_NODE_TIMEOUT_MS } from '../../../../model/protocol/deployment.ts';
import type {
  ClusterFailover,
  FailoverPhases,
  SentinelFailover,
} from '../../../../model/protocol/failover/Failover.ts';
import { PHASE_WORDS } from '../../shared/labels/phaseWords.ts';
import { mainPhase, reasonLabel } from '../../shared/labels/serviceWords.ts';
import {
  describeTimeout,
  formatTimeout,
} from '../../../../text/sentences/headline/failoverWords.ts';
import { hidesCause } from '../../../store/challenge/rules.ts';
import { lessonStore } from '../../../store/lesson/lesson.ts';
import type { Workspace } from '../../../store/session/session.ts';

type NameOf = (node: number) => string;

/** Redis's defaults for cluster-node-timeout and down-after-milliseconds. */
const DEFAULT_TIMEOUTS_MS = { cluster: DEFAULT_NODE_TIMEOUT_MS, sentinels: 30_000 } as const;
const SETTINGS = { cluster: 'cluster-node-timeout', sentinels: 'down-after-milliseconds' } as const;
/**
 * A replica normally schedules its election within one cron tick of FAIL. A longer gap than this
 * means that the election was blocked.
 */
const PROMPT_US = 1_000_000;

/** After any promotion, the other nodes can reject commands until their next cron tick. */
const SETTLING_US = 2 * TICK_US;

/** Returns why the shard stayed unavailable after a promotion, unless only its clients were late. */
function findServerCause({ startUs }: EpisodePhase, { outage }: Episode): OutagePhase | null {
  if (outage === undefined || startUs < 0) return null;
  const cause = mainPhase(outage, startUs);
  if (cause === undefined || CLIENT_REASONS.includes(cause.reason)) return null;
  return outage.toUs - Math.max(startUs, cause.fromUs) > SETTLING_US ? cause : null;
}

export function phaseName(t: T, phase: EpisodePhase, episode: Episode): string {
  const { name } = phase;
  const { source } = episode;
  const cause = name === 'write' ? findServerCause(phase, episode) : null;
  if (cause !== null) return reasonLabel(t, cause).replace(/^./, (first) => first.toUpperCase());
  if (name === 'operator' || name === 'pause' || name === 'offsets')
    return t(`failover.name_${name}`);
  if (name === 'shutdown' || name === 'earlier' || name === 'restart')
    return t(`failover.name_${name}`);
  return source.kind === 'manual' && name === 'switch'
    ? t('failover.name_release')
    : t(PHASE_WORDS[name]);
}

export function timeoutOf(failover: FailoverPhases) {
  const { by } = failover;
  const timeout = formatTimeout(by === 'cluster' ? failover.nodeTimeoutMs : failover.downAfterMs);
  return { setting: SETTINGS[by], timeout, defaultTimeout: formatTimeout(DEFAULT_TIMEOUTS_MS[by]) };
}

/**
 * @returns an empty string for a phase that has not begun, so that the chart never reveals future
 *   events
 */
export function explainPhase(
  workspace: Workspace,
  t: T,
  phase: EpisodePhase,
  episode: Episode,
  nameOf: NameOf,
): string {
  return respaced(sentenceOf(workspace, t, phase, episode, nameOf));
}

function sentenceOf(
  workspace: Workspace,
  t: T,
  phase: EpisodePhase,
  episode: Episode,
  nameOf: NameOf,
): string {
  const { name, state } = phase;
  const { source, master, successor, isReplaced } = episode;
  // Only the sentence about a promotion does not begin with the replica.
  const unknown = t(name === 'promote' ? 'failover.aReplica' : 'failover.oneReplica');
  const names = {
    master: nameOf(master),
    replica: successor < 0 ? unknown : nameOf(successor),
  };
  if (state === 'waiting' || state === 'skipped') return '';
  if (name === 'shutdown' || name === 'earlier' || name === 'restart')
    return t(`failover.${name}`, names);
  if (name === 'operator') {
    const replacement = episode.isSuccessorRestarted ? 'restarted' : 'promoted';
    const how = state === 'blocked' ? 'waiting' : isReplaced ? replacement : 'returned';
    return t(`failover.operator_${how}`, names);
  }
  if (state === 'abandoned' && source.kind === 'manual' && source.handover.timedOut !== undefined)
    return describeTimeout(source.handover, nameOf, t);
  if (state === 'abandoned') return t(`failover.${whyAbandoned(phase, episode)}`, names);
  if (name === 'write') return explainRecovery(t, phase, episode, names);
  if (source.kind !== 'automatic') return t(`failover.manual_${name as 'vote'}`, names);
  const { failover } = source;
  if (state === 'blocked') return describeBlocker(workspace, t, phase, failover, nameOf);
  const about = { ...names, ...timeoutOf(failover) };
  return failover.by === 'cluster'
    ? explainCluster(t, phase, failover, about)
    : explainSentinels(t, phase, failover, { ...about, leader: nameOf(failover.leader) });
}

/** Explains a won election. Returns null if it did not consist of one delay and one vote. */
export function explainElection(
  t: T,
  episode: Episode,
  delay: string,
  nameOf: NameOf,
): string | null {
  const { source, successor } = episode;
  if (source.kind !== 'automatic' || source.failover.by !== 'cluster') return null;
  if (source.failover.isForced) return null;
  return t(`failover.election_${delayKind(source.failover)}`, {
    replica: nameOf(successor),
    delay,
  });
}

function delayKind({
  scheduledAtUs,
  failAtUs,
  expected,
}: ClusterFailover): 'retry' | 'skipped' | 'waited' {
  if (scheduledAtUs - failAtUs > PROMPT_US) return 'retry';
  return expected.delayMs[0] === 0 ? 'skipped' : 'waited';
}

type About = Readonly<Record<string, string>>;

function tense({ state }: EpisodePhase): 'running' | 'done' {
  return state === 'running' ? 'running' : 'done';
}

/**
 * Selects the variant of the sentence that explains a phase. `uncounted` is the variant for a
 * running phase whose failure reports or votes are not being counted.
 *
 * @param isCounted whether the failover is currently waiting for this phase's failure reports or
 *   votes, so that their count is available
 */
function countedTense(phase: EpisodePhase, isCounted: boolean): 'running' | 'uncounted' | 'done' {
  return phase.state === 'running' && !isCounted ? 'uncounted' : tense(phase);
}

function whyAbandoned({ endUs }: EpisodePhase, { source, isReplaced, startUs }: Episode) {
  if (!isReplaced) return source.kind === 'manual' ? 'timedOut' : 'returned';
  const hasExited = source.kind === 'automatic' && source.failover.faultKind === 'node.exited';
  return hasExited && endUs - startUs < TICK_US ? 'handedOver' : 'overtaken';
}

/** Explains the time from the promotion, or from the master's return, to the end of the outage. */
function explainRecovery(t: T, phase: EpisodePhase, episode: Episode, names: About): string {
  const { outage, isReplaced } = episode;
  const cause =
    outage && phase.endUs !== phase.startUs ? mainPhase(outage, phase.startUs) : undefined;
  const isDone = phase.state === 'done';
  if (cause === undefined) {
    if (outage !== undefined) return t('failover.write_atOnce', names);
    return t(isDone ? 'failover.write_done' : 'failover.write_oldMaster', names);
  }
  const about = { ...names, reason: reasonLabel(t, cause) };
  if (!CLIENT_REASONS.includes(cause.reason)) return t('failover.write_unavailable', about);
  if (!isDone) return t('failover.write_running', about);
  return t(isReplaced ? 'failover.write_done' : 'failover.reconnect', about);
}

function explainCluster(
  t: T,
  phase: EpisodePhase,
  failover: ClusterFailover,
  about: About,
): string {
  const { waitingFor, isReplaced } = failover;
  const { have = 0, need, suspecting = 0 } = waitingFor ?? {};
  if (phase.name === 'delay') {
    if (delayKind(failover) === 'retry') return t('failover.retry', about);
    const isSkipped =
      failover.winner >= 0 && phase.state === 'done' && delayKind(failover) === 'skipped';
    return t(isSkipped ? 'failover.delay_skipped' : 'failover.delay', about);
  }
  if (isReplaced && (phase.name === 'detect' || phase.name === 'agree'))
    return t(`failover.${phase.name}_replaced`, about);
  if (phase.name === 'detect') return t(`failover.detect_${tense(phase)}`, about);
  const name = phase.name as 'agree' | 'vote';
  if (name === 'agree' && phase.state === 'running' && suspecting > have)
    return t('failover.agree_unheard', { ...about, suspecting });
  const isCounted = waitingFor?.kind === (name === 'agree' ? 'agreement' : 'votes');
  return t(`failover.${name}_${countedTense(phase, isCounted)}`, { ...about, have, need });
}

function explainSentinels(
  t: T,
  phase: EpisodePhase,
  failover: SentinelFailover,
  about: About,
): string {
  const { waitingFor, quorum, isForced } = failover;
  const { have = 0, need, suspecting = 0 } = waitingFor ?? {};
  switch (phase.name) {
    case 'detect':
      return t(phase.state === 'running' ? 'failover.detect_running' : 'failover.sdown', about);
    case 'agree':
      if (isForced && failover.odownAtUs < 0) return t('failover.ordered', about);
      if (phase.state === 'running' && suspecting > have)
        return t('failover.odown_unheard', { ...about, suspecting });
      return t(`failover.odown_${countedTense(phase, waitingFor?.kind === 'odown')}`, {
        ...about,
        have,
        quorum,
      });
    case 'elect':
      if (isForced) return t('failover.ordered', about);
      if (followsFailedAttempt(failover) && phase.state === 'done')
        return t('failover.electedLate', about);
      return t(`failover.elect_${countedTense(phase, waitingFor?.kind === 'votes')}`, {
        ...about,
        have,
        need,
      });
    case 'reconfigure':
      return explainReconfiguration(t, phase, failover, about);
    default:
      return t(`failover.${phase.name as 'choose' | 'promote'}`, about);
  }
}

/** The aborts of a failover that has not succeeded may include that of the attempt shown. */
function followsFailedAttempt({
  aborts,
  outcome,
  startedAtUs,
  odownAtUs,
}: SentinelFailover): boolean {
  return aborts > (outcome === 'won' ? 0 : 1) && startedAtUs - odownAtUs > PROMPT_US;
}

function explainReconfiguration(
  t: T,
  { state }: EpisodePhase,
  { instructed, following }: SentinelFailover,
  about: About,
): string {
  if (state === 'running')
    return t(
      instructed === 0 ? 'failover.reconfigure_looking' : 'failover.reconfigure_running',
      about,
    );
  return t('failover.reconfigured', { ...about, count: following });
}

function describeBlocker(
  workspace: Workspace,
  t: T,
  { name }: EpisodePhase,
  failover: FailoverPhases,
  nameOf: NameOf,
): string {
  if (hidesCause(lessonStore.get(workspace))) return t('failover.block_hidden');
  const obstacle = describeObstacle(failover, nameOf, t);
  const isTimedOut = failover.by === 'sentinels' && failover.lastAbort === 'slave-timeout';
  return name === 'promote' && isTimedOut && failover.waitingFor?.kind === 'retry'
    ? t('failover.block_promotion', { obstacle })
    : obstacle;
}
