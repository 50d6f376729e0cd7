/**
 * Explains a lost write in a deployment with Sentinels. Sentinels promote a replica and leave the old master as it is
 * until they notice that it still reports the master role.
 */
import type { WriteLossReason } from '../../protocol/Writes.ts';
import type { World } from '../kernel/World.ts';
import { nodeAt, type Address } from '../sentinel/addresses.ts';
import type { ServerState } from '../server/ServerState.ts';
import { isUnreplicatedRestart, type ExecutedWrite, type RoleTerm } from './roleTerms.ts';
import { shardOf } from '../topology/identity.ts';

/** Whether a running Sentinel reports this server as the master, or is promoting it. */
export function isMasterToSentinels(world: World, { process }: ServerState): boolean {
  const isThere = (one: Address | null): boolean => one !== null && nodeAt(world, one) === process;
  return world.servers.some((other) =>
    other?.sentinel?.masters.some((master) => isThere(master) || isThere(master.promoted)),
  );
}

/**
 * Determines why a write was lost in a deployment with Sentinels.
 *
 * @param term the period in the master role during which the server executed the write
 * @param owner the current master's period in that role
 */
export function sentinelLossReason(
  world: World,
  { atMs, isCut }: ExecutedWrite,
  term: RoleTerm,
  owner: RoleTerm,
): WriteLossReason {
  const successor = firstSuccessor(world, term, owner, atMs);
  // If the master was partitioned when it executed the write, the loss reason is `minorityMaster`,
  // unless the master died before it was replaced.
  if (isCut && (successor !== undefined || term.ended !== 'died')) return 'minorityMaster';
  if (successor === undefined && owner.began === 'boot') return 'emptyRestart';
  if (isUnreplicatedRestart(world, term)) return 'isolatedRestart';
  if (successor === undefined) return 'asyncReplication';
  if (term.began === 'boot' && successor.startMs <= term.startMs) return 'isolatedRestart';
  const pausedMs = world.ledger.terms.pausedMs[term.process] as number;
  return pausedMs >= successor.startMs && pausedMs <= atMs ? 'resumedMaster' : 'replacedMaster';
}

/**
 * The first node that replaced the master that executed the write, if that happened by `atMs`. The
 * successor may itself have been replaced since.
 */
function firstSuccessor(
  world: World,
  term: RoleTerm,
  owner: RoleTerm,
  atMs: number,
): RoleTerm | undefined {
  const isSuccessor = (other: RoleTerm): boolean =>
    other.isMaster &&
    other.process !== term.process &&
    shardOf(world, other.process) === shardOf(world, term.process) &&
    (other.began === 'promoted' || other === owner) &&
    other.startMs <= atMs &&
    (other.ended === 'no' || other.endMs >= term.startMs) &&
    // Ignore the master that preceded the one that executed the write, unless the Sentinels later
    // failed back to it.
    (term.began !== 'promoted' ||
      other.number > term.number ||
      (other === owner && term.ended === 'demoted'));
  return [...world.ledger.terms.known.values()].find(isSuccessor);
}
