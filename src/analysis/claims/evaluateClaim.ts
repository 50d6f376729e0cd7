/** Whether a claim holds. A pure function of what is known of the run: the run decides, and nobody else. */
import type { TraceEvent } from '../../protocol/Trace.ts';
import type { Claim } from '../../protocol/claims/Claim.ts';
import { CLAIM_METRICS } from './claimMetrics.ts';
import type { RunFacts } from '../../protocol/claims/RunFacts.ts';

type Happening = Extract<Claim, { readonly event: unknown }>;

export function isTrue(claim: Claim, facts: RunFacts): boolean {
  if ('event' in claim) {
    const found = facts.events.reduce((sum, event) => sum + countLike(event, claim, facts), 0);
    return found >= (claim.times ?? 1);
  }
  if ('reply' in claim)
    return facts.replies.some(
      ({ node, text }) =>
        (claim.reply === '*' || nameOf(facts, node) === claim.reply) && text.includes(claim.like),
    );
  if ('figure' in claim) {
    const value = CLAIM_METRICS[claim.figure].read(facts);
    const { atLeast = -Infinity, atMost = Infinity } = claim;
    return value !== null && value >= atLeast && value <= atMost;
  }
  if ('all' in claim) return claim.all.every((one) => isTrue(one, facts));
  if ('any' in claim) return claim.any.some((one) => isTrue(one, facts));
  return !isTrue(claim.not, facts);
}

/** Whether it is an event that the claim speaks of. */
export function isLike(event: TraceEvent, claim: Happening, facts: RunFacts): boolean {
  return countLike(event, claim, facts) > 0;
}

/** In a large run one event stands for those of many nodes. */
function countLike(event: TraceEvent, claim: Happening, facts: RunFacts): number {
  if (event.kind !== claim.event) return 0;
  const hasFacts = Object.entries(claim.facts ?? {}).every(([name, wanted]) => {
    const found = event.facts[name];
    return found === wanted || (typeof found === 'number' && nameOf(facts, found) === wanted);
  });
  const nodes = hasFacts ? [event.node, ...(event.alike ?? [])] : [];
  return nodes.filter((node) => claim.node === undefined || nameOf(facts, node) === claim.node)
    .length;
}

/** Whether it may be such an event, as far as one can tell without knowing the names of nodes. */
export function couldBe(event: TraceEvent, { event: kind, facts = {} }: Happening): boolean {
  if (event.kind !== kind) return false;
  return Object.entries(facts).every(([name, wanted]) => {
    const found = event.facts[name];
    return found === wanted || (typeof found === 'number' && typeof wanted === 'string');
  });
}

function nameOf({ summary }: RunFacts, node: number): string | undefined {
  return summary.nodes[node]?.name;
}

/** Whether it can change between two events: then it has to be looked at again and again. */
export function needsSummary(claim: Claim): boolean {
  if ('figure' in claim) return true;
  if ('all' in claim) return claim.all.some(needsSummary);
  if ('any' in claim) return claim.any.some(needsSummary);
  return 'not' in claim;
}
