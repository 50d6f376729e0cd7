/** Builds the sentence that explains why a failover happened or what it is waiting for. */
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { shownMs } from '../../../../model/protocol/failover/failoverPhases.ts';
import type { T } from '../../shared/language/useT.ts';
import type {
  ClusterFailover,
  FailoverWait,
} from '../../../../model/protocol/failover/Failover.ts';
import { adviceFor } from '../../../../text/sentences/diagnosis/causeAdvice.ts';
import {
  causeTranslator,
  describeCause,
  type CauseFacts,
} from '../../../../text/sentences/diagnosis/describeCause.ts';
import { describeObstacle } from '../../../../text/sentences/headline/obstacleWords.ts';
import {
  faultKey,
  translateKey,
  describeFault,
  type PhaseParams,
  type SentenceFacts,
} from './sentenceWords.ts';
import { joinSentences } from '../../../../text/sentences/joinSentences.ts';
import { sentinelSentence } from './sentinelSentence.ts';
import { recoveryUs } from '../../../../model/protocol/failover/failoverOutcome.ts';

export function failoverSentence(facts: SentenceFacts, t: T): string {
  const { failover } = facts;
  return failover.by === 'cluster'
    ? clusterSentence({ ...facts, failover }, t)
    : sentinelSentence({ ...facts, failover }, t);
}

type Facts = SentenceFacts<ClusterFailover>;

function clusterSentence(facts: Facts, t: T): string {
  const { failover } = facts;
  const params = sharedParams(facts, t);
  if (failover.outcome === 'won') return wonSentence(facts, params, t);
  if (failover.outcome === 'returned') return translateKey(t, 'whyReturned', params);
  if (failover.waitingFor !== null) return waitSentence(failover.waitingFor, facts, params, t);
  return translateKey(t, 'whyNone', params);
}

function wonSentence({ failover, hasClients, outageUs }: Facts, params: PhaseParams, t: T): string {
  if (failover.isForced) return translateKey(t, 'whyWonOrdered', params);
  const outage = recoveryUs(failover);
  if (outage === null) return translateKey(t, hasClients ? 'whyWonWaiting' : 'whyWonIdle', params);
  // A partition gets its own sentence, because the old master may have kept serving clients for a
  // while.
  const key = faultKey(failover.faultKind) === 'faultCut' ? 'whyWonCut' : 'whyWon';
  return translateKey(t, key, { ...params, outage: formatDuration(outageUs ?? outage) });
}

function waitSentence(wait: FailoverWait, facts: Facts, shared: PhaseParams, t: T): string {
  const leftUs = wait.untilUs - facts.nowUs;
  const left = formatDuration(Math.max(0, leftUs));
  const isScaled = facts.failover.expected.scaledUnitMs !== null;
  const params = { ...shared, have: wait.have, need: wait.need, left };
  switch (wait.kind) {
    case 'pfail':
      return translateKey(
        t,
        wait.untilUs >= 0 && leftUs > 0 ? 'waitPfail' : 'waitPfailAny',
        params,
      );
    case 'agreement':
      return translateKey(t, 'waitAgreement', { ...params, have: wait.suspecting ?? wait.have });
    case 'schedule':
      return translateKey(t, isScaled ? 'waitScheduleAtOnce' : 'waitSchedule', params);
    case 'delay':
      return translateKey(t, leftUs > 0 ? 'waitDelay' : 'waitTick', params);
    case 'votes':
      return votesSentence(wait, facts, params, t);
    default:
      return blockedSentence(wait, facts, params, t);
  }
}

function votesSentence(wait: FailoverWait, facts: Facts, params: PhaseParams, t: T): string {
  if (wait.denial === null || wait.have >= wait.need) return translateKey(t, 'waitVotes', params);
  const reason = describeCause(causeTranslator(t), wait.denial, causeFacts(wait, facts));
  return translateKey(t, 'waitRefused', { ...params, denier: facts.nameOf(wait.denier), reason });
}

function blockedSentence(wait: FailoverWait, facts: Facts, params: PhaseParams, t: T): string {
  return joinSentences([
    String(params['fault']),
    describeObstacle(facts.failover, facts.nameOf, t),
    wait.block === 'none' ? '' : adviceFor(causeTranslator(t), wait.block, causeFacts(wait, facts)),
  ]);
}

function causeFacts(
  { candidate, keys, ageUs }: FailoverWait,
  { failover, nameOf }: Pick<Facts, 'failover' | 'nameOf'>,
): CauseFacts {
  const age = formatDuration(Math.max(0, ageUs));
  return { node: nameOf(candidate), master: nameOf(failover.master), keys, age };
}

function sharedParams(
  { failover, nameOf, originUs = failover.faultAtUs }: Facts,
  t: T,
): PhaseParams {
  const master = nameOf(failover.master);
  const candidate = failover.waitingFor?.candidate ?? -1;
  const params = {
    master,
    fault: describeFault({ failover, nameOf }, t),
    winner: nameOf(failover.winner),
    candidate: candidate < 0 ? t('phases.aReplica') : nameOf(candidate),
    rank: Math.max(0, failover.rank),
    // The delay is measured as in the phase table, from FAIL to the vote request.
    delay: `${shownMs({ startUs: failover.failAtUs, endUs: failover.startedAtUs }, originUs)} ms`,
    epoch: failover.epoch,
    votes: failover.votes,
    votesNeeded: failover.votesNeeded,
    reports: failover.reports,
    masters: failover.votingMasters,
    fail: formatDuration(Math.max(0, failover.failAtUs - failover.faultAtUs)),
    timeout: `${failover.nodeTimeoutMs} ms`,
  };
  const { isReplaced } = failover;
  return {
    ...params,
    agreed: translateKey(t, isReplaced ? 'agreedReplaced' : 'agreed', params),
    failed: translateKey(t, isReplaced ? 'failedReplaced' : 'failed', params),
  };
}
