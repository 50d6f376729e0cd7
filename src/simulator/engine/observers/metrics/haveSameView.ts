import { isAlive as hasProcess, members, type CheckedMember } from '../../checkers/members.ts';
import { cellOf, NodeFlag, processOf } from '../../cluster/nodeTable/BusTable.ts';
import type { World } from '../../kernel/World.ts';
import { isAlive } from '../../topology/identity.ts';

const FAILING = NodeFlag.pfail | NodeFlag.fail;
const COMPARED = NodeFlag.known | FAILING;

/**
 * Whether all running cluster nodes know the same nodes, flag the same ones as PFAIL or FAIL, and have
 * the same slot owners. They must have flagged every node that is not running, because their views are
 * also equal before any of them has detected a failure.
 *
 * A node that knows no other and owns no slot is left out, because it has not joined the cluster.
 */
export function haveSameView(world: World): boolean {
  const running = members(world).filter(
    ({ process, isAlone, cluster, column }) =>
      isAlive(world, process) && (!isAlone || cluster.owner.includes(column)),
  );
  const [first] = running;
  return (
    first !== undefined &&
    first.cluster.known.every((column) => isRunningOrFlagged(world, first, column)) &&
    running.every((one) => hasSameNodes(world, one, first)) &&
    running.every((one) => hasSameOwners(one, first))
  );
}

function flagsIn({ bus }: World, { process }: CheckedMember, column: number): number {
  return bus.flags[cellOf(bus, process, column)] as number;
}

function isRunningOrFlagged(world: World, member: CheckedMember, column: number): boolean {
  const isRunning = hasProcess(world, column) && isAlive(world, processOf(world, column));
  return isRunning || (flagsIn(world, member, column) & (FAILING | NodeFlag.noaddr)) !== 0;
}

function hasSameNodes(world: World, one: CheckedMember, other: CheckedMember): boolean {
  const { known, handshakes } = one.cluster;
  return (
    handshakes.length === 0 &&
    known.length === other.cluster.known.length &&
    known.every(
      (column) => ((flagsIn(world, one, column) ^ flagsIn(world, other, column)) & COMPARED) === 0,
    )
  );
}

function hasSameOwners(one: CheckedMember, other: CheckedMember): boolean {
  const own = one.cluster.owner;
  const theirs = other.cluster.owner;
  if (own === theirs) return true;
  for (let slot = 0; slot < own.length; slot++) if (own[slot] !== theirs[slot]) return false;
  return true;
}
