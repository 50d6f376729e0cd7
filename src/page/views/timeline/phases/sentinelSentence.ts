/**
 * Describes a Sentinel failover: why it happened, what it is waiting for, or why it is blocked and
 * what would help.
 */
import { formatDuration } from '../../../../model/base/formatTime.ts';
import type { T } from '../../shared/language/useT.ts';
import type {
  SentinelFailover,
  SentinelWait,
  IneligibleReplica,
} from '../../../../model/protocol/failover/Failover.ts';
import { adviceFor } from '../../../../text/sentences/diagnosis/causeAdvice.ts';
import {
  causeTranslator,
  describeCause,
} from '../../../../text/sentences/diagnosis/describeCause.ts';
import {
  factsOfNeedlessFailover,
  factsOfWait,
} from '../../../../text/sentences/diagnosis/factsOfWait.ts';
import { findFailoverCause } from '../../../../text/sentences/headline/failoverWords.ts';
import { describeObstacle } from '../../../../text/sentences/headline/obstacleWords.ts';
import { joinSentences } from '../../../../text/sentences/joinSentences.ts';
import {
  translateKey,
  describeFault,
  type PhaseParams,
  type SentenceFacts,
} from './sentenceWords.ts';
import { recoveryUs } from '../../../../model/protocol/failover/failoverOutcome.ts';

type Facts = SentenceFacts<SentinelFailover>;

export function sentinelSentence(facts: Facts, t: T): string {
  const { failover } = facts;
  const params = sharedParams(facts, t);
  if (failover.outcome === 'won') return wonSentence(facts, params, t);
  if (failover.outcome === 'returned') return translateKey(t, 'whyReturned', params);
  if (failover.waitingFor === null) return translateKey(t, 'whyNone', params);
  return waitSentence(failover.waitingFor, facts, params, t);
}

function wonSentence({ failover, hasClients, nameOf }: Facts, params: PhaseParams, t: T): string {
  const { isForced, reconfiguredAtUs, instructed, writeOkAtUs, needlessCause } = failover;
  const parts = [translateKey(t, isForced ? 'sentinelOrdered' : 'sentinelWon', params)];
  if (needlessCause !== null) {
    const about = factsOfNeedlessFailover(failover, nameOf);
    const reason = describeCause(causeTranslator(t), needlessCause, about);
    parts.push(
      translateKey(t, 'sentinelRunningMaster', { ...params, reason }),
      adviceFor(causeTranslator(t), needlessCause, about),
    );
  }
  const isCut = failover.faultKind === 'fault.cut';
  if (writeOkAtUs >= 0)
    parts.push(translateKey(t, isCut ? 'sentinelFirst' : 'sentinelWrites', params));
  else if (hasClients) parts.push(translateKey(t, 'sentinelNoWrites', params));
  if (reconfiguredAtUs < 0 && instructed > 0)
    parts.push(translateKey(t, 'sentinelFollowing', params));
  return joinSentences(parts);
}

function waitSentence(wait: SentinelWait, facts: Facts, shared: PhaseParams, t: T): string {
  const leftUs = wait.untilUs - facts.nowUs;
  const params = { ...shared, left: formatDuration(Math.max(0, leftUs)) };
  switch (wait.kind) {
    case 'sdown':
      return translateKey(t, leftUs > 0 ? 'waitSdown' : 'waitSdownAny', params);
    case 'odown':
      return translateKey(t, 'waitOdown', params);
    case 'votes':
      return translateKey(t, 'waitSentinelVotes', params);
    case 'choice':
      return translateKey(t, 'waitChoice', params);
    case 'promotion':
      return translateKey(t, 'waitPromotion', params);
    case 'retry':
    case 'blocked':
      return blockedSentence(wait, facts, params, t);
  }
}

/**
 * Explains a blocked failover: the reason (for each replica), the fix, and the time of the next
 * attempt.
 */
function blockedSentence(wait: SentinelWait, facts: Facts, params: PhaseParams, t: T): string {
  const { block, ineligible, untilUs, kind } = wait;
  const { failover, nameOf, nowUs } = facts;
  if (block === 'none') return translateKey(t, 'whyNone', params);
  const words = causeTranslator(t);
  const about = factsOfWait(wait, failover, nameOf);
  const parts = [
    String(params['fault']),
    kind === 'retry' ? String(params['abort']) : '',
    describeObstacle(failover, nameOf, t),
  ];
  // The obstacle's sentence already gives the reason of one replica, so its advice comes first.
  const named = findFailoverCause(failover, nameOf)?.facts.node;
  const isNamed = ({ node }: IneligibleReplica): boolean => nameOf(node) === named;
  for (const one of ineligible.toSorted((a, b) => Number(isNamed(b)) - Number(isNamed(a)))) {
    const own = { ...about, node: nameOf(one.node), error: one.error ?? '' };
    const reason = describeCause(words, one.reason, own);
    if (!isNamed(one)) parts.push(translateKey(t, 'ineligible', { node: own.node, reason }));
    parts.push(adviceFor(words, one.reason, own));
  }
  parts.push(adviceFor(words, block, about));
  const isLater = (block === 'noGoodReplica' || kind === 'retry') && untilUs > nowUs;
  if (isLater) parts.push(translateKey(t, 'nextTry', params));
  return joinSentences(parts);
}

function sharedParams({ failover, outageUs, nameOf }: Facts, t: T): PhaseParams {
  const { waitingFor, faultAtUs, odownAtUs, lastAbort } = failover;
  return {
    master: nameOf(failover.master),
    fault: describeFault({ failover, nameOf }, t),
    winner: nameOf(failover.winner),
    leader: nameOf(failover.leader),
    sentinel: nameOf(waitingFor?.sentinel ?? -1),
    candidate: nameOf(waitingFor?.candidate ?? -1),
    have: waitingFor?.have ?? 0,
    need: waitingFor?.need ?? 0,
    agreed: failover.agreed,
    quorum: failover.quorum,
    votes: failover.votes,
    votesNeeded: failover.votesNeeded,
    told: failover.instructed,
    following: failover.following,
    parallel: failover.parallelSyncs,
    odown: formatDuration(Math.max(0, odownAtUs - faultAtUs)),
    outage: formatDuration(outageUs ?? recoveryUs(failover) ?? 0),
    downAfter: `${failover.downAfterMs} ms`,
    abort: lastAbort === null ? '' : translateKey(t, ABORTS[lastAbort], {}),
  };
}

const ABORTS = {
  'not-elected': 'abortNotElected',
  'no-good-slave': 'abortNoGoodSlave',
  'slave-timeout': 'abortSlaveTimeout',
} as const;
