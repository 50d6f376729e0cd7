/** A command that got no reply is a problem of its own, even if no other node has noticed anything yet. */
import type { Gathered } from '../gather.ts';
import { about, fact, type Fact, type SourceFacts } from '../TextReading.ts';
import type { FactsByAddress } from './AddressFacts.ts';
import { suspectsOf } from './suspectsOf.ts';

/** @param problems the other problems, whose suspects get no second finding */
export function failedProbes(
  problems: readonly Fact[],
  gathered: Gathered,
  facts: FactsByAddress,
): readonly SourceFacts[] {
  const suspected = new Set(
    problems.flatMap((one) => suspectsOf(one, gathered)).map(({ address }) => address),
  );
  const latest = new Map(gathered.probes.map((probe) => [probe.address, probe]));
  // While a listed node has not been asked, a command to an unknown address was probably meant for it.
  const isWaiting = !suspected.isSubsetOf(latest);
  return [...latest.values()].flatMap(({ address, result, source }) => {
    const role = facts.get(address)?.role ?? 'unknown';
    if (result === 'answers' || suspected.has(address) || (isWaiting && role === 'unknown'))
      return [];
    const severity = role === 'replica' || role === 'sentinel' ? 'warning' : 'error';
    const found = about(fact('replyNoAnswer', { address }, severity), address);
    return { source, facts: [{ ...found, suspects: [{ address, role }] }] };
  });
}
