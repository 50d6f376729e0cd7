/** Finds when the value of a condition became final. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { Claim } from '../../../model/protocol/claims/Claim.ts';
import type { RunFacts } from '../../../model/protocol/claims/RunFacts.ts';
import { outagesOf } from '../outcome.ts';
import { CLAIM_METRICS } from './claimMetrics.ts';
import { countMatches, isTrue, type MetricClaim } from './evaluateClaim.ts';
import { judgedSummary } from '../../../model/protocol/metrics/judgedSummary.ts';

/**
 * Returns the first time after which nothing could have changed the value that the condition has
 * for these facts. An event cannot be undone and a lost write stays lost, but most conditions are
 * open until the end of the run.
 */
export function decidedAtUs(claim: Claim, facts: RunFacts): number {
  const endUs = facts.summary.nowUs;
  if ('not' in claim) return decidedAtUs(claim.not, facts);
  if ('metric' in claim) return Math.min(endUs, exceededAtUs(claim, facts) ?? endUs);
  if ('event' in claim) {
    let found = 0;
    const needed = claim.times ?? 1;
    const last = facts.events.find((one) => (found += countMatches(one, claim, facts)) >= needed);
    return last?.atUs ?? endUs;
  }
  const parts = 'all' in claim ? claim.all : 'any' in claim ? claim.any : [];
  // One false part decides `all`, and one true part decides `any`.
  const deciding = parts.filter((one) => isTrue(one, facts) === 'any' in claim);
  const times = (deciding.length > 0 ? deciding : parts).map((one) => decidedAtUs(one, facts));
  if (times.length === 0) return endUs;
  return deciding.length > 0 ? Math.min(...times) : Math.max(...times);
}

/** For the metrics that only grow, returns when the value passed the condition's last bound. */
function exceededAtUs(claim: MetricClaim, facts: RunFacts): number | undefined {
  const { metric, atLeast = 0, atMost } = claim;
  const isPast = (value: number): boolean =>
    atMost === undefined ? value >= atLeast : value > atMost;
  if (!isPast(CLAIM_METRICS[metric].read(facts) ?? -1)) return undefined;
  if (metric === 'lostWrites' || metric === 'lostOrUndeliveredWrites') {
    let lost = 0;
    const losses = facts.events.filter(({ kind }) => kind === 'write.lost');
    return losses.find((one) => isPast((lost += Number(one.facts['writes']))))?.atUs;
  }
  if (metric !== 'longestOutageS') return undefined;
  const long = outagesOf(judgedSummary(facts)).find(
    ({ fromUs, toUs }) => toUs >= facts.sinceUs && isPast((toUs - fromUs) / SECOND_US),
  );
  return long && long.fromUs + Math.round((atMost ?? atLeast) * SECOND_US);
}
