/** Draws one of the faults that a visitor can cause in the page, with the inputs that undo it. */
import type { Mode } from '../../src/protocol/deployment.ts';
import type { WorldInput } from '../../src/protocol/WorldInput.ts';
import { reshardLine } from '../../src/store/console/operatorLines.ts';
import { chance, pick, below, type RandomSource } from '../simulation/RandomSource.ts';
import type { ScreenRun } from './drawScreenRun.ts';
import type { Deployment } from './evidence/Deployment.ts';
import type { ListedNode } from './evidence/replies.ts';

export interface Fault {
  readonly inputs: readonly WorldInput[];
  readonly undo: readonly WorldInput[];
}

interface Aim {
  readonly random: RandomSource;
  readonly now: Deployment;
  /** More often than not, this is a node that is a master now. */
  readonly node: number;
  /** A running replica if there is one. */
  readonly replica: number;
}

type Draw = (aim: Aim) => Fault;

const HEAL: WorldInput = { type: 'link.heal', fault: 'all' };
const FIRST_CONSOLE = 100;

/** Each command has its own console, so that none waits for an earlier one. */
function typed({ nowUs }: Deployment, node: number, line: string): WorldInput {
  const console = FIRST_CONSOLE + node + 20 * (nowUs % 40);
  return { type: 'console.command', console, node, argv: line.split(' '), follow: false };
}

const restart = (node: number, files: 'kept' | 'lost'): WorldInput => ({
  type: 'node.restart',
  node,
  files,
});

const kill =
  (files: 'kept' | 'lost'): Draw =>
  ({ node }) => ({ inputs: [{ type: 'node.kill', node }], undo: [restart(node, files)] });

function cut({ now }: Aim, from: readonly number[], ways: 'both' | 'one', clients = false): Fault {
  const to = now.all.filter((node) => !from.includes(node));
  return { inputs: [{ type: 'link.cut', from, to, ways, clients }], undo: [HEAL] };
}

const isolate: Draw = (aim) => cut(aim, [aim.node], 'both');

const partition: Draw = (aim) => {
  const { random, now, node } = aim;
  const spared = pick(
    random,
    now.all.filter((one) => one !== node),
  );
  const side = now.all.filter((one) => one === node || (one !== spared && chance(random, 30)));
  return cut(aim, side, 'both', chance(random, 30));
};

const setting =
  (name: string, wrong: string, right: string): Draw =>
  ({ random, now, node }) => {
    const nodes = chance(random, 50) && now.dataNodes.includes(node) ? [node] : now.dataNodes;
    const set = (value: string): readonly WorldInput[] =>
      nodes
        .filter((one) => now.isRunning(one))
        .map((one) => typed(now, one, `CONFIG SET ${name} ${value}`));
    return { inputs: set(wrong), undo: set(right) };
  };

const once = (...inputs: readonly WorldInput[]): Fault => ({ inputs, undo: [] });

const promote: Draw = ({ now, replica }) => once(typed(now, replica, 'REPLICAOF NO ONE'));

const ANYWHERE: readonly Draw[] = [
  ...Array.from({ length: 5 }, () => kill('kept')),
  kill('lost'),
  ({ random, node }) =>
    once({ type: 'node.kill', node }, restart(node, pick(random, ['kept', 'lost'] as const))),
  ({ node }) => ({ inputs: [{ type: 'node.shutdown', node }], undo: [restart(node, 'kept')] }),
  ({ node }) => ({
    inputs: [{ type: 'host.powerCut', node }],
    undo: [{ type: 'host.powerOn', node }],
  }),
  ...Array.from({ length: 2 }, (): Draw => ({ node }) => ({
    inputs: [{ type: 'node.pause', node }],
    undo: [{ type: 'node.resume', node }],
  })),
  isolate,
  isolate,
  isolate,
  partition,
  partition,
  (aim) => cut(aim, [aim.node], 'one'),
  ({ replica: node }) => ({
    inputs: [{ type: 'replica.slow', node, addedUs: 2_000_000 }],
    undo: [{ type: 'replica.restore', node }],
  }),
  ({ random }) => once({ type: 'rollout.start', failsOver: chance(random, 50) }),
  setting('maxmemory', '1', '0'),
  setting('min-replicas-to-write', '3', '0'),
];

const BY_MODE: Readonly<Record<Mode, readonly Draw[]>> = {
  replication: [
    promote,
    promote,
    promote,
    ({ now, replica }) => once(typed(now, Math.max(0, now.masterOf(replica)), 'FAILOVER')),
  ],
  sentinel: [
    promote,
    ({ random, now }) =>
      once(typed(now, pick(random, now.sentinels), `SENTINEL FAILOVER ${now.groupOf(0)}`)),
    setting('replica-priority', '0', '100'),
  ],
  cluster: [
    ({ now, replica }) => once(typed(now, replica, 'CLUSTER FAILOVER')),
    ({ random, now, replica }) =>
      once(typed(now, replica, `CLUSTER FAILOVER ${pick(random, ['FORCE', 'TAKEOVER'])}`)),
    setting('cluster-replica-no-failover', 'yes', 'no'),
  ],
};

const cutLink: Draw = ({ random, now, node }) => {
  const to = [
    pick(
      random,
      now.all.filter((one) => one !== node),
    ),
  ];
  const ways = pick(random, ['both', 'both', 'one'] as const);
  return { inputs: [{ type: 'link.cut', from: [node], to, ways, clients: false }], undo: [HEAL] };
};

/** Draws a fault between two running masters with slots, or does nothing if there are fewer. */
const migration =
  (draw: (aim: Aim, source: ListedNode, target: ListedNode) => Fault): Draw =>
  (aim) => {
    const { random, now } = aim;
    const masters = now
      .owners()
      .filter((node) => now.isRunning(node))
      .flatMap((node) => now.myself(node) ?? []);
    if (masters.length < 2) return once();
    const source = pick(random, masters);
    return draw(
      aim,
      source,
      pick(
        random,
        masters.filter((one) => one !== source),
      ),
    );
  };

/** If the target does not import the slot, writes of new keys to that slot fail. */
const openSlot = migration(({ random, now }, source, target) => {
  const { first, last } = pick(random, source.slots);
  const setSlot = `CLUSTER SETSLOT ${first + below(random, last - first + 1)}`;
  const importing = typed(now, target.node, `${setSlot} IMPORTING ${source.id}`);
  const migrating = typed(now, source.node, `${setSlot} MIGRATING ${target.id}`);
  return {
    inputs: chance(random, 60) ? [importing, migrating] : [migrating],
    undo: [source, target].map(({ node }) => typed(now, node, `${setSlot} STABLE`)),
  };
});

const reshard = migration(({ random, now }, { node, id }, target) => {
  const ip = now.world.hosts[now.hostOf(node)]?.ip ?? '';
  const port = now.world.processes[node]?.port ?? 0;
  const argv = reshardLine({ ip, port, id }, target, pick(random, [20, 300]));
  return once(typed(now, node, argv.join(' ')));
});

/** The faults that generator 1 lacks. */
const ADDED: Readonly<Record<Mode, readonly Draw[]>> = {
  replication: [cutLink],
  sentinel: [cutLink],
  cluster: [cutLink, openSlot, openSlot, openSlot, reshard],
};

export function drawFault(
  random: RandomSource,
  { mode, generator }: ScreenRun,
  now: Deployment,
): Fault {
  const alive = now.all.filter((node) => !now.isDead(node));
  const pickAmong = (...lists: readonly (readonly number[])[]): number =>
    pick(random, lists.find(({ length }) => length > 0) ?? now.dataNodes);
  const masters = alive.filter((node) => now.isMaster(node) && now.isCurrentMaster(node));
  const node = chance(random, 60) ? pickAmong(masters, alive) : pickAmong(alive);
  const replica = pickAmong(alive.filter((one) => now.isRunning(one) && now.masterOf(one) >= 0));
  const draws = [...ANYWHERE, ...BY_MODE[mode], ...(generator === 1 ? [] : ADDED[mode])];
  return pick(random, draws)({ random, now, node, replica });
}
