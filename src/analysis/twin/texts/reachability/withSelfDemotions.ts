/**
 * A Sentinel marks a master as down that keeps reporting the role of a replica. If that master may be
 * a replica of itself, the mark is therefore no evidence about the network.
 */
import { listReportingServers } from '../answers/replication/ReportingServer.ts';
import type { Gathered } from '../gather.ts';
import type { Fact } from '../TextReading.ts';
import { addressText } from '../topology/ReportedAddress.ts';
import type { FactsByAddress } from './AddressFacts.ts';

const DEMOTED = /^(?:log|info)OwnReplica$/;
const STATED = /^(?:logOwnReplica|logOwnListing|confOwnReplica)$/;
const QUESTION = /^unknown(?:ReplicaEntry|MasterRole)$/;
const MARKED_DOWN = /^(?:logNoQuorum|logMasterDown|replyDown)$/;

export function withSelfDemotions<Problem extends Fact>(
  given: readonly Problem[],
  { parts }: Gathered,
  facts: FactsByAddress,
): readonly Problem[] {
  const masters = new Set(
    listReportingServers(parts).flatMap(({ queried, status }) =>
      status.upstream === null ? (addressText(queried) ?? []) : [],
    ),
  );
  const problems = given.flatMap((one) => withReportedRole(one, given, masters));
  const causes = problems.filter(
    (one) =>
      [DEMOTED, STATED, QUESTION].some((codes) => codes.test(one.code)) &&
      !('endLine' in one.params) &&
      !masters.has(addressIn(one)),
  );
  return problems.flatMap((problem) => {
    if (problem.code === 'logReconfigured' && causes.some(isDemotion)) return [];
    const address = addressIn(problem);
    const own = causes.filter((one) => addressIn(one) === address);
    const isAnswering = (facts.get(address)?.probe?.result ?? 'answers') === 'answers';
    if (!MARKED_DOWN.test(problem.code) || own.length === 0 || !isAnswering) return [problem];
    if (own.some(isDemotion)) return [];
    const params = { ...problem.params, cli: own[0]?.params['cli'] ?? '', fix: 'logAskRole' };
    return [{ ...problem, params, suspects: [] }];
  });
}

/** @param masters the addresses at which a server's own INFO shows that it is a master */
function withReportedRole<Problem extends Fact>(
  problem: Problem,
  all: readonly Fact[],
  masters: ReadonlySet<string>,
): readonly Problem[] {
  const { code, params } = problem;
  if ((!STATED.test(code) && !QUESTION.test(code)) || 'endLine' in params) return [problem];
  const address = addressIn(problem);
  const reported = all.find(
    (one) => one.code === 'infoOwnReplica' && isDemotion(one) && addressIn(one) === address,
  );
  // With a variant, that finding's advice uses the present state of the Sentinels.
  if (reported && (QUESTION.test(code) || 'variant' in reported.params)) return [];
  // A log is older than a reply, but the Sentinel may still have the entry.
  if (!masters.has(address) || !/^(?:logOwnReplica|unknownMasterRole)$/.test(code))
    return [problem];
  const over = { ...params, words: 'logOwnEntryOver' };
  return [{ ...problem, code: 'logOwnReplica', severity: 'warning', params: over }];
}

function isDemotion({ code, severity }: Fact): boolean {
  return DEMOTED.test(code) && severity === 'error';
}

/** A Sentinel's log has no brackets around an IPv6 address, but its suspects do. */
function addressIn({ params, suspects }: Fact): string {
  return suspects?.[0]?.address ?? String(params['address']);
}
