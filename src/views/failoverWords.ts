/**
 * Builds the parts of the sentences about a failover that the page's status headline and the
 * failover timeline share.
 */
import { formatDuration } from '../charts/time/formatTime.ts';
import { translateCode } from '../i18n/useT.ts';
import type {
  ClusterFailover,
  FailoverPhases,
  FailoverWait,
  SentinelFailover,
  SentinelWait,
} from '../protocol/Summary.ts';
import { factsOfNeedlessFailover, factsOfWait } from './factsOfWait.ts';
import { describeCause, type TranslateCause } from './describeCause.ts';

type NameOf = (node: number) => string;

/**
 * Returns why a failover is blocked, as a clause for the end of a sentence, or an empty string if
 * it is not blocked.
 */
export function describeObstacle(failover: FailoverPhases, nameOf: NameOf): string {
  return (failover.by === 'cluster' ? clusterWords(failover, nameOf) : watchWords(failover, nameOf))
    .reason;
}

export function clusterWords(failover: ClusterFailover, nameOf: NameOf) {
  const { waitingFor, nodeTimeoutMs, master } = failover;
  return {
    candidate: nameOf(waitingFor?.candidate ?? -1),
    timeout: formatTimeout(nodeTimeoutMs),
    denier: nameOf(waitingFor?.denier ?? -1),
    reason: waitingFor === null ? '' : describeClusterBlock(waitingFor, nameOf(master), nameOf),
  };
}

export function watchWords(failover: SentinelFailover, nameOf: NameOf) {
  const { waitingFor, downAfterMs, quorum, leader } = failover;
  const { have = 0, need = quorum, candidate = -1, sentinel = leader } = waitingFor ?? {};
  return {
    candidate: nameOf(candidate),
    timeout: formatTimeout(downAfterMs),
    sentinel: nameOf(sentinel),
    have,
    need,
    reason:
      waitingFor === null
        ? describeNeedlessCause(failover, nameOf)
        : describeSentinelBlock(waitingFor, failover, nameOf),
  };
}

function describeNeedlessCause(failover: SentinelFailover, nameOf: NameOf): string {
  const { needlessCause } = failover;
  return needlessCause === null
    ? ''
    : describeCause(translate, needlessCause, factsOfNeedlessFailover(failover, nameOf));
}

export function formatTimeout(ms: number): string {
  return `${Number((ms / 1_000).toPrecision(3))} s`;
}

/**
 * Describes why a Sentinel failover is blocked. If no replica is eligible, only the first replica's
 * reason is given; the panel lists them all.
 */
function describeSentinelBlock(
  wait: SentinelWait,
  failover: SentinelFailover,
  nameOf: NameOf,
): string {
  const { block, ineligible } = wait;
  const about = factsOfWait(wait, failover, nameOf);
  const [first] = ineligible;
  if (first !== undefined) {
    const node = nameOf(first.node);
    return translateCode(
      'story.ineligible',
      { node, reason: describeCause(translate, first.reason, { ...about, node }) },
      '',
    );
  }
  return block === 'none' ? '' : describeCause(translate, block, about);
}

const translate: TranslateCause = (key, params) => translateCode(key, params, '');

/**
 * Returns why the candidate replica is blocked. If it never synced, the reason for the failed sync
 * is reported instead.
 */
function describeClusterBlock(wait: FailoverWait, master: string, nameOf: NameOf): string {
  const { candidate, keys, ageUs, block, denial, syncProblem } = wait;
  const age = formatDuration(Math.max(0, ageUs));
  const about = { node: nameOf(candidate), master, keys, age };
  if (denial !== null) return describeCause(translate, denial, about);
  if (block === 'none') return '';
  return describeCause(translate, syncProblem ?? block, about);
}
