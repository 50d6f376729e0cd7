/**
 * After the storm: `redis-cli --cluster fix` closes what operators who crashed have left open, and covers what no master
 * has.
 */
import {
  broken,
  excepted,
  giveInput,
  masterSeenBy,
  openSlots,
  whoMissesSlots,
  type Finding,
  type World,
} from '../../src/engine/index.ts';
import type { WorldInput } from '../../src/protocol/WorldInput.ts';
import { idOf, placeOf, runOperator } from './runOperator.ts';
import { OPERATOR } from './drawOperated.ts';

const LIMIT_US = 300_000_000;
const LOOK_US = 100_000;
/** News of the last repair have reached everybody. */
const NEWS_US = 5_000_000;
/** One repair may uncover the next: it is run until nothing is open. */
const RUNS = 3;

/** `@3` in an input stands for the ID of node 3, or of the master that it follows by now. */
export function withIds(world: World, input: WorldInput): WorldInput {
  if (input.type !== 'console.command') return input;
  const argv = input.argv.map((word) => {
    const node = /^@(\d+)$/.exec(word)?.[1];
    return node === undefined ? word : idOf(world, masterOf(world, Number(node)));
  });
  const isHandOver = argv[0] === 'CLUSTER' && argv[1] === 'FAILOVER';
  return { ...input, argv, node: isHandOver ? replicaOf(world, input.node) : input.node };
}

/** The node itself unless it is a master with a replica by now: only a replica can be told to take over. */
function replicaOf(world: World, node: number): number {
  if (masterSeenBy(world, node, node) !== node) return node;
  const nodes = [...world.servers.keys()];
  return nodes.find((each) => each !== node && masterSeenBy(world, each, each) === node) ?? node;
}

function masterOf(world: World, node: number): number {
  const master = masterSeenBy(world, node, node);
  return master < 0 ? node : master;
}

/** Sentences of redis-cli where it leaves a slot open to the person who runs it. */
const REFUSALS = [
  ['NOREPLICAS', 'tooFewReplicas'],
  ['unreachable masters is dangerous', 'goneMaster'],
  ['having different values', 'twoValues'],
] as const;

export interface Repair {
  /** Slots that were open, and closed by it. */
  readonly closed: number;
  /** One for what cannot be closed. */
  readonly findings: readonly Finding[];
}

export function repairSlots(
  world: World,
  advance: (world: World, untilUs: number) => void,
): Repair {
  giveInput(world, { type: 'console.interrupt', console: OPERATOR });
  advance(world, world.nowUs + NEWS_US);
  const { length: open } = openSlots(world);
  let text = '';
  for (let run = 0; run < RUNS; run++) {
    const [node = whoMissesSlots(world)] = openSlots(world).flatMap(({ sides }) =>
      sides.map((side) => side.node),
    );
    if (node < 0) break;
    const printed = runOperator(world, `fix ${placeOf(world, node)} --cluster-yes`, {
      console: OPERATOR,
      limitUs: LIMIT_US,
      advance: () => advance(world, world.nowUs + LOOK_US),
    });
    text = printed ?? 'nothing, for minutes';
    advance(world, world.nowUs + NEWS_US);
  }
  const left = openSlots(world);
  const closed = open - left.length;
  if (left.length === 0) return { closed, findings: [] };
  const [{ slot, sides }] = left as [(typeof left)[number]];
  const detail = `slot ${slot} stays open: ${JSON.stringify(sides)}; fix said: ${text}`;
  const refusal = REFUSALS.find(([words]) => text.includes(words));
  const finding =
    refusal === undefined ? broken('openSlots', detail) : excepted('openSlots', refusal[1], detail);
  return { closed, findings: [finding] };
}
