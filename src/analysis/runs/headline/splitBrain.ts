/** Describes several running masters that accept writes for the same keys. */
import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import type { FailoverPhases } from '../../../model/protocol/failover/Failover.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { areConnected } from '../../../model/protocol/network/Reachability.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import { isUp } from './headlineNodes.ts';
import { isBlocked, pendingFailovers, waitStatement } from './pendingFailover.ts';
import type { Statement, StatementPair } from './Statement.ts';
import { unsafeWritesStatement, writesAtRiskBeside } from './writesStatement.ts';
import { acceptsWrites, shardClaimedBy } from '../ownership.ts';

export function splitBrainStatements(facts: HeadlineFacts): StatementPair | null {
  const { summary } = facts;
  const claimants = summary.hazards?.find(({ id }) => id === 'rivalMasters')?.nodes ?? [];
  const masters = claimants.filter((node) => acceptsWrites(summary, node));
  if (masters.length < 2) return null;
  const pending = pendingFailovers(summary).find(
    (one) => masters.includes(one.master) && !isBlocked(one),
  );
  const master = pending === undefined ? currentMaster(facts, masters) : -1;
  const rivals = masters.filter((node) => node !== master);
  const last = failoversOf(summary).findLast(({ winner }) => masters.includes(winner));
  const isAfterFailover = last?.winner === master && rivals.every((one) => one === last.master);
  return {
    lead: { kind: 'splitBrain', master, rivals, isAfterFailover },
    support: pending ? awaitedPromotion(facts, pending) : awaitedEnd(facts, master, rivals),
  };
}

/** The steps before a promotion have no evident connection with the second master. */
function awaitedPromotion(facts: HeadlineFacts, failover: FailoverPhases): Statement | null {
  const wait = waitStatement(facts, failover);
  return wait.step === 'promoting' ? wait : unsafeWritesStatement(facts, failover.faultAtUs);
}

/** Returns the one of `masters` that has the highest epoch, or -1 if no configuration decides. */
function currentMaster({ summary }: HeadlineFacts, masters: readonly NodeIndex[]): NodeIndex {
  const disputed = summary.slots?.ranges.find(({ rival }) => rival >= 0);
  const master = disputed?.owner ?? shardClaimedBy(summary, masters[0] ?? -1)?.master ?? -1;
  return masters.includes(master) ? master : -1;
}

function runningSentinels({
  summary,
  nodes,
}: HeadlineFacts): HeadlineFacts['summary']['sentinels'] {
  return summary.sentinels.filter(({ node }) => isUp(nodes[node]?.state ?? -1));
}

function awaitedEnd(
  facts: HeadlineFacts,
  master: NodeIndex,
  rivals: readonly NodeIndex[],
): Statement | null {
  const { summary, isCluster } = facts;
  const risk = writesAtRiskBeside(facts, [master, ...rivals]);
  const about = { kind: 'splitUntil', rivals, ...risk } as const;
  if (isCluster) return { ...about, until: 'gossip' };
  const sentinels = runningSentinels(facts);
  if (master < 0) {
    const cause = summary.causes.find(({ stops }) => stops === 'agreement');
    if (cause !== undefined) return { kind: 'cause', cause };
    // Which master the Sentinels will keep is not known while they name neither.
    if (sentinels.length > 0) return unsafeWritesStatement(facts, summary.nowUs);
    return { ...about, until: 'operator' };
  }
  // A Sentinel demotes every master except the one that it names.
  const isCutOff = rivals.every((rival) =>
    sentinels.every(({ node, address }) => address === rival || isCut(facts, node, rival)),
  );
  const informed = sentinels.filter(({ address }) => address === master);
  const hasRelay = sentinels.some(({ node }) =>
    [...rivals, ...informed.map((one) => one.node)].every((other) => !isCut(facts, node, other)),
  );
  return { ...about, until: isCutOff && !hasRelay ? 'heal' : 'sentinel' };
}

function isCut({ summary }: HeadlineFacts, one: NodeIndex, other: NodeIndex): boolean {
  return !areConnected(summary.reachability, one, other, 'data');
}
