/**
 * After the faults, runs `redis-cli --cluster fix` to close slots that interrupted jobs left open
 * and to assign uncovered slots.
 */
import {
  broken,
  excepted,
  giveInput,
  masterSeenBy,
  openSlots,
  findMemberWithDisownedSlot,
  type Finding,
  type World,
} from '../../src/engine/index.ts';
import type { WorldInput } from '../../src/protocol/WorldInput.ts';
import { idOf, addressOf, runOperator } from './runOperator.ts';
import { OPERATOR } from './drawOperated.ts';

const LIMIT_US = 300_000_000;
const POLL_US = 100_000;
/** Time for the last repair to reach every node. */
const PROPAGATION_US = 5_000_000;
/**
 * Maximum number of `redis-cli --cluster fix` runs. One run may reveal another problem, so it is
 * repeated until no slot is open.
 */
const RUNS = 3;

/**
 * Replaces a node placeholder in a console command with a real node ID. For example, `@3` becomes
 * the ID of node 3 or, if that node is a replica, of its current master.
 */
export function withIds(world: World, input: WorldInput): WorldInput {
  if (input.type !== 'console.command') return input;
  const argv = input.argv.map((word) => {
    const node = /^@(\d+)$/.exec(word)?.[1];
    return node === undefined ? word : idOf(world, masterOf(world, Number(node)));
  });
  const isHandOver = argv[0] === 'CLUSTER' && argv[1] === 'FAILOVER';
  return { ...input, argv, node: isHandOver ? replicaOf(world, input.node) : input.node };
}

/**
 * Returns the node to run a manual failover on: the given node or, if it is now a master with a
 * replica, that replica.
 */
function replicaOf(world: World, node: number): number {
  if (masterSeenBy(world, node, node) !== node) return node;
  const nodes = [...world.servers.keys()];
  return nodes.find((each) => each !== node && masterSeenBy(world, each, each) === node) ?? node;
}

function masterOf(world: World, node: number): number {
  const master = masterSeenBy(world, node, node);
  return master < 0 ? node : master;
}

/**
 * The messages that `redis-cli --cluster fix` prints when it leaves a slot open for the operator to
 * resolve.
 */
const REFUSALS = [
  ['NOREPLICAS', 'tooFewReplicas'],
  ['unreachable masters is dangerous', 'goneMaster'],
  ['having different values', 'twoValues'],
] as const;

export interface Repair {
  /** Number of open slots that the repair closed. */
  readonly closed: number;
  /**
   * A test failure that describes the first slot that is still open. Empty if the repair closed all
   * slots.
   */
  readonly findings: readonly Finding[];
}

export function repairSlots(
  world: World,
  advance: (world: World, untilUs: number) => void,
): Repair {
  giveInput(world, { type: 'console.interrupt', console: OPERATOR });
  advance(world, world.nowUs + PROPAGATION_US);
  const { length: open } = openSlots(world);
  let text = '';
  for (let run = 0; run < RUNS; run++) {
    const [node = findMemberWithDisownedSlot(world)] = openSlots(world).flatMap(({ sides }) =>
      sides.map((side) => side.node),
    );
    if (node < 0) break;
    const printed = runOperator(world, `fix ${addressOf(world, node)} --cluster-yes`, {
      console: OPERATOR,
      limitUs: LIMIT_US,
      advance: () => advance(world, world.nowUs + POLL_US),
    });
    text = printed ?? 'nothing for several minutes';
    advance(world, world.nowUs + PROPAGATION_US);
  }
  const left = openSlots(world);
  const closed = open - left.length;
  if (left.length === 0) return { closed, findings: [] };
  const [{ slot, sides }] = left as [(typeof left)[number]];
  const detail = `slot ${slot} stays open: ${JSON.stringify(sides)}; fix printed: ${text}`;
  const refusal = REFUSALS.find(([words]) => text.includes(words));
  const finding =
    refusal === undefined ? broken('openSlots', detail) : excepted('openSlots', refusal[1], detail);
  return { closed, findings: [finding] };
}
