/** The parameters of sentences about a failover, which the headline and the failover timeline share. */
import { formatDuration } from '../charts/time/formatTime.ts';
import { sayCode } from '../i18n/useT.ts';
import type {
  ClusterFailover,
  FailoverAnatomy,
  FailoverWait,
  SentinelFailover,
  SentinelWait,
} from '../protocol/Summary.ts';
import { factsOfUnrest, factsOfWait } from './factsOfWait.ts';
import { sayWhy, type SayKey } from './sayWhy.ts';

type NameOf = (node: number) => string;

/** Returns why a failover is blocked, as the end of a sentence, or an empty string if it is not. */
export function sayObstacle(failover: FailoverAnatomy, nameOf: NameOf): string {
  return (failover.by === 'cluster' ? clusterWords(failover, nameOf) : watchWords(failover, nameOf))
    .reason;
}

export function clusterWords(failover: ClusterFailover, nameOf: NameOf) {
  const { waitingFor, nodeTimeoutMs, master } = failover;
  return {
    candidate: nameOf(waitingFor?.candidate ?? -1),
    timeout: sayTimeout(nodeTimeoutMs),
    denier: nameOf(waitingFor?.denier ?? -1),
    reason: waitingFor === null ? '' : sayReason(waitingFor, nameOf(master), nameOf),
  };
}

export function watchWords(failover: SentinelFailover, nameOf: NameOf) {
  const { waitingFor, downAfterMs, quorum, leader } = failover;
  const { have = 0, need = quorum, candidate = -1, sentinel = leader } = waitingFor ?? {};
  return {
    candidate: nameOf(candidate),
    timeout: sayTimeout(downAfterMs),
    sentinel: nameOf(sentinel),
    have,
    need,
    reason:
      waitingFor === null ? sayUnrest(failover, nameOf) : sayBarrier(waitingFor, failover, nameOf),
  };
}

function sayUnrest(failover: SentinelFailover, nameOf: NameOf): string {
  const { unrest } = failover;
  return unrest === null ? '' : sayWhy(say, unrest, factsOfUnrest(failover, nameOf));
}

export function sayTimeout(ms: number): string {
  return `${Number((ms / 1_000).toPrecision(3))} s`;
}

/**
 * If no replica is eligible, this reports only the first one's reason. The panel lists them all.
 */
function sayBarrier(wait: SentinelWait, failover: SentinelFailover, nameOf: NameOf): string {
  const { block, unfit } = wait;
  const about = factsOfWait(wait, failover, nameOf);
  const [first] = unfit;
  if (first !== undefined) {
    const node = nameOf(first.node);
    return sayCode(
      'story.unfit',
      { node, reason: sayWhy(say, first.reason, { ...about, node }) },
      '',
    );
  }
  return block === 'none' ? '' : sayWhy(say, block, about);
}

const say: SayKey = (key, params) => sayCode(key, params, '');

/**
 * Returns why the candidate is blocked. If it never synced, the underlying reason is reported
 * instead.
 */
function sayReason(wait: FailoverWait, master: string, nameOf: NameOf): string {
  const { candidate, keys, ageUs, block, denial, trouble } = wait;
  const age = formatDuration(Math.max(0, ageUs));
  const about = { node: nameOf(candidate), master, keys, age };
  if (denial !== null) return sayWhy(say, denial, about);
  if (block === 'none') return '';
  return sayWhy(say, trouble ?? block, about);
}
