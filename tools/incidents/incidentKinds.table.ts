/** The incidents that the loop draws. Each has one true cause, and knows how an operator would undo it. */
import type { NodeInfo } from '../../src/node/bridge/library/slotscope.d.ts';
import { MODES, type Mode } from '../../src/model/protocol/deployment.ts';
import type { ServerName } from '../../src/model/protocol/servers/serverNames.ts';
import { chance, pick, type RandomSource } from '../simulation/RandomSource.ts';
import { runCommand } from './terminalOutput.ts';
import { createCluster, meetAll } from './operatorSteps.ts';
import type { SceneAddress, Scene, SceneSetup } from './Scene.ts';

export interface Planted {
  /** The nodes that have the fault. */
  readonly nodes: readonly NodeInfo[];
  /** The nodes at which an operator would look first. By default, these are the other running ones. */
  readonly witnesses?: readonly NodeInfo[];
  /** Undoes what a restart, a resume and a healed network do not undo. */
  readonly undo?: () => Promise<unknown>;
  /** The wrong address under which the first of `nodes` is listed. */
  readonly listedAt?: SceneAddress;
  /** The output that has made the operator notice the fault, which every paste includes. */
  readonly symptoms?: () => Promise<readonly string[]>;
  /** Runs in every second of the incident. */
  readonly meanwhile?: () => Promise<unknown>;
}

export interface IncidentKind {
  readonly modes: readonly Mode[];
  readonly servers?: readonly ServerName[];
  readonly setup?: Partial<SceneSetup>;
  /** The codes of the claims that name the cause. The list is empty if nothing is wrong. */
  readonly causes: readonly string[];
  /** Whether the fault is an address that exists only in the paste, and that no live check may contact. */
  readonly isPasteOnly?: boolean;
  readonly plant: (
    scene: Scene,
    nodes: readonly NodeInfo[],
    random: RandomSource,
  ) => Promise<Planted>;
}

const STOPPED = ['nodeStopped', 'node.kill', 'notRunning'];
const CUT = ['nodeRunning', 'link.cut', 'sentinelsApart'];

const mastersIn = (nodes: readonly NodeInfo[]): readonly NodeInfo[] =>
  nodes.filter(({ role }) => role === 'master');
const replicasIn = (nodes: readonly NodeInfo[]): readonly NodeInfo[] =>
  nodes.filter(({ role }) => role === 'replica');
const sentinelsIn = (nodes: readonly NodeInfo[]): readonly NodeInfo[] =>
  nodes.filter(({ role }) => role === 'sentinel');

/** Half of the time, it is a master. */
function pickNode(random: RandomSource, nodes: readonly NodeInfo[]): NodeInfo {
  return pick(random, chance(random, 50) ? mastersIn(nodes) : nodes);
}

function pickShard(
  random: RandomSource,
  nodes: readonly NodeInfo[],
): readonly [NodeInfo, NodeInfo] {
  const replica = pick(random, replicasIn(nodes));
  return [nodes.find(({ port }) => port === replica.master) as NodeInfo, replica];
}

function failing(how: 'kill' | 'pause' | 'powerOff', causes: readonly string[]): IncidentKind {
  return {
    modes: MODES,
    causes,
    async plant({ world }, nodes, random) {
      const node = pickNode(random, nodes);
      await world[how](node);
      return { nodes: [node] };
    },
  };
}

/** Writes more than the backlog holds while a replica is down, so that it needs a full sync. */
async function outrun(scene: Scene, master: NodeInfo, bytes = 100_000): Promise<string> {
  for (const tag of 'abcdefgh')
    if ((await scene.ask(master.port, 'SET', `{${tag}}large`, 'v'.repeat(bytes))) === 'OK')
      return tag;
  return 'a';
}

async function fill(scene: Scene, master: NodeInfo, count: number): Promise<void> {
  const tag = await outrun(scene, master, 1);
  const script = `for i = 1, ${count} do redis.call('SET', '{${tag}}filler' .. i, 'v') end`;
  await scene.ask(master.port, 'EVAL', script, 1, `{${tag}}filler1`);
  await scene.world.settled();
}

export const INCIDENT_KINDS: Readonly<Record<string, IncidentKind>> = {
  healthy: { modes: MODES, causes: [], plant: async () => ({ nodes: [] }) },
  stopped: failing('kill', STOPPED),
  frozen: failing('pause', ['nodeSilent', 'node.pause']),
  poweredOff: failing('powerOff', ['nodeUnreachable', 'host.powerCut']),
  majorityStopped: {
    modes: ['cluster', 'sentinel'],
    causes: STOPPED,
    async plant({ world, setup }, nodes) {
      const masters = mastersIn(nodes);
      const stopped =
        setup.mode === 'cluster'
          ? masters.slice(0, Math.ceil(masters.length / 2))
          : [...masters, ...sentinelsIn(nodes).slice(1)];
      await world.kill(stopped);
      return { nodes: stopped };
    },
  },
  isolated: {
    modes: MODES,
    causes: CUT,
    async plant({ world }, nodes, random) {
      const node = pickNode(random, nodes);
      await world.cut(
        node,
        nodes.filter((one) => one !== node),
      );
      return { nodes: [node], witnesses: chance(random, 50) ? [node] : nodes };
    },
  },
  minorityCutOff: {
    modes: ['cluster', 'sentinel'],
    causes: CUT,
    async plant({ world, setup }, nodes, random) {
      const [master, replica] = pickShard(random, nodes);
      const other =
        setup.mode === 'cluster'
          ? mastersIn(nodes).find((one) => one !== master)
          : sentinelsIn(nodes)[0];
      const side = [replica, other as NodeInfo];
      await world.cut(
        side,
        nodes.filter((one) => !side.includes(one)),
      );
      return { nodes: side, witnesses: side };
    },
  },
  sentinelsCutOff: {
    modes: ['sentinel'],
    causes: CUT,
    async plant({ world }, nodes) {
      const sentinels = sentinelsIn(nodes);
      for (const [at, one] of sentinels.entries())
        if (at > 0) await world.cut(one, sentinels.slice(0, at));
      return { nodes: sentinels, witnesses: sentinels };
    },
  },
  noPromotableReplica: {
    modes: ['sentinel'],
    setup: { config: { 'replica-priority': 0 } },
    causes: STOPPED,
    async plant({ world }, nodes) {
      await world.kill(mastersIn(nodes));
      return { nodes: mastersIn(nodes) };
    },
  },
  wrongMasterauth: {
    modes: MODES,
    causes: ['logMasterAuth', 'confStaleMasterauth', 'needlessMasterauth'],
    async plant(scene, nodes, random) {
      const [master, replica] = pickShard(random, nodes);
      await scene.ask(replica.port, 'CONFIG', 'SET', 'masterauth', 'outdated');
      await scene.ask(master.port, 'CLIENT', 'KILL', 'TYPE', 'replica');
      const undo = (): Promise<unknown> =>
        scene.ask(replica.port, 'CONFIG', 'SET', 'masterauth', '');
      return { nodes: [replica], witnesses: [replica], undo };
    },
  },
  diskFull: {
    modes: MODES,
    setup: { config: { save: '3600 1' } },
    causes: ['logDiskFull', 'diskError'],
    async plant(scene, nodes, random) {
      const master = pick(random, mastersIn(nodes));
      await scene.world.disk(master, 'full');
      await scene.ask(master.port, 'BGSAVE');
      return { nodes: [master], witnesses: [master] };
    },
  },
  memoryFull: {
    modes: MODES,
    causes: ['infoMemoryFull', 'logLowMaxmemory', 'outOfMemory'],
    async plant(scene, nodes, random) {
      const master = pick(random, mastersIn(nodes));
      await scene.ask(master.port, 'CONFIG', 'SET', 'maxmemory', 500_000);
      const undo = (): Promise<unknown> => scene.ask(master.port, 'CONFIG', 'SET', 'maxmemory', 0);
      return { nodes: [master], witnesses: [master], undo };
    },
  },
  interruptedMigration: {
    modes: ['cluster'],
    causes: ['infoOpenSlot'],
    async plant({ world }, nodes) {
      const { port } = await world.ownerOf('a');
      const target = mastersIn(nodes).find((one) => one.port !== port) as NodeInfo;
      await world.moveSlot('a', target, { halfway: true });
      const ends = nodes.filter((one) => one.port === port || one === target);
      return {
        nodes: ends,
        witnesses: ends,
        undo: () => world.moveSlot('a', target).catch(() => {}),
      };
    },
  },
  oldKeys: {
    modes: ['cluster'],
    setup: { replicas: 0, hasAof: false },
    // The newer servers delete such keys when they start.
    servers: ['redis-7.0', 'redis-7.2', 'redis-7.4'],
    causes: ['logOldKeys', 'infoOpenSlot_oldKeys', 'oldKeys'],
    async plant(scene, nodes) {
      const { world } = scene;
      const { port } = await world.ownerOf('a');
      const former = nodes.find((one) => one.port === port) as NodeInfo;
      const owner = nodes.find((one) => one !== former) as NodeInfo;
      await scene.ask(port, 'SAVE');
      await world.moveSlot('a', owner);
      await scene.write();
      await world.kill(former);
      await world.restart(former);
      return { nodes: [former], witnesses: [former] };
    },
  },
  neverJoined: {
    modes: ['cluster'],
    setup: { empty: 3 },
    causes: ['notJoined'],
    async plant(scene, nodes) {
      for (const [at, node] of nodes.entries())
        if (at > 0) await scene.world.cut(node, nodes.slice(0, at));
      await createCluster(scene);
      return { nodes, witnesses: nodes, undo: () => meetAll(scene) };
    },
  },
  neverCreated: {
    modes: ['cluster'],
    setup: { empty: 3 },
    causes: ['infoNoSlots', 'notJoined'],
    plant: async (scene, nodes) => ({ nodes, undo: () => createCluster(scene).catch(() => {}) }),
  },
  unreachableAddress: {
    modes: ['sentinel'],
    causes: ['nodeWrongAddress', 'wrongAddress'],
    // A port mapping has the same effect. The reset makes the Sentinels forget the right address.
    async plant(scene, nodes, random) {
      const [master, replica] = pickShard(random, nodes);
      const port = await scene.reservePort();
      await scene.misconfigure(replica.port, 'replica-announce-port', port, 0);
      await scene.ask(master.port, 'CLIENT', 'KILL', 'TYPE', 'replica');
      await scene.world.advance(2_000);
      for (const one of sentinelsIn(nodes)) await scene.ask(one.port, 'SENTINEL', 'RESET', '*');
      await scene.world.advance(10_000);
      return { nodes: [replica], witnesses: sentinelsIn(nodes), listedAt: { port } };
    },
  },
  staleOwnAddress: {
    modes: ['cluster'],
    causes: ['nodeOwnAddress'],
    isPasteOnly: true,
    async plant(scene, nodes, random) {
      const node = pickNode(random, nodes);
      const listedAt = { host: '127.0.0.2', port: node.port };
      await scene.misconfigure(node.port, 'cluster-announce-ip', listedAt.host, '127.0.0.1');
      const symptoms = async (): Promise<readonly string[]> => [
        await runCommand(scene, node, ['CLUSTER', 'NODES']),
        await runCommand(scene, listedAt, ['PING']),
      ];
      return { nodes: [node], witnesses: [node], listedAt, symptoms };
    },
  },
  rejectedSentinels: {
    modes: ['sentinel'],
    setup: { password: 'shared-by-all' },
    causes: ['nodePassword', 'replicaPassword', 'rejectsPassword', 'rejectedSentinels'],
    async plant(scene, nodes, random) {
      const [, replica] = pickShard(random, nodes);
      await scene.misconfigure(replica.port, 'requirepass', 'its-own', 'shared-by-all');
      return { nodes: [replica], witnesses: sentinelsIn(nodes) };
    },
  },
  loadOutlastsTimeout: {
    modes: ['replication'],
    setup: {
      config: { 'repl-timeout': 5, 'repl-ping-replica-period': 1, 'repl-backlog-size': '16kb' },
      hasAof: false,
    },
    causes: ['logReplicationTimeout', 'infoRepeatedSync'],
    async plant(scene, nodes, random) {
      const [master, replica] = pickShard(random, nodes);
      await fill(scene, master, 2_000);
      await scene.world.kill(replica);
      await outrun(scene, master);
      await scene.world.restart(replica, { config: { 'key-load-delay': 5_000 } });
      const undo = (): Promise<unknown> =>
        scene.ask(master.port, 'CONFIG', 'SET', 'repl-timeout', 60);
      return {
        nodes: [replica],
        witnesses: [master, replica],
        undo,
        meanwhile: () => outrun(scene, master, 10_000),
      };
    },
  },
  endlessSnapshot: {
    modes: MODES,
    setup: { config: { 'repl-backlog-size': '16kb' } },
    causes: ['infoSnapshotWait', 'logSyncWaiting', 'slowSnapshot'],
    async plant(scene, nodes, random) {
      const [master, replica] = pickShard(random, nodes);
      await scene.ask(master.port, 'CONFIG', 'SET', 'rdb-key-save-delay', 1_000_000_000);
      await scene.ask(master.port, 'BGSAVE');
      await scene.ask(master.port, 'CONFIG', 'SET', 'rdb-key-save-delay', 0);
      await scene.world.kill(replica);
      await outrun(scene, master);
      await scene.world.restart(replica);
      await scene.world.advance(600_000);
      return { nodes: [master], witnesses: [master, replica] };
    },
  },
  listedTwice: {
    modes: ['sentinel'],
    causes: ['replyListedTwice', 'listedTwice'],
    async plant(scene, nodes, random) {
      const [master, replica] = pickShard(random, nodes);
      for (const { port } of sentinelsIn(nodes))
        for (const name of ['resolve-hostnames', 'announce-hostnames'])
          await scene.ask(port, 'SENTINEL', 'CONFIG', 'SET', name, 'yes');
      await scene.ask(replica.port, 'CONFIG', 'SET', 'replica-announce-ip', 'localhost');
      await scene.ask(master.port, 'CLIENT', 'KILL', 'TYPE', 'replica');
      await scene.world.advance(20_000);
      return { nodes: [replica], witnesses: sentinelsIn(nodes) };
    },
  },
  fewerDatabases: {
    modes: ['sentinel', 'replication'],
    setup: { config: { databases: 32 } },
    causes: ['fewerDatabases', 'logFewerDatabases'],
    async plant(scene, nodes, random) {
      const [master, replica] = pickShard(random, nodes);
      await scene.world.shutdown(replica);
      await scene.world.restart(replica, { config: { databases: 16 } });
      await scene.world.settled();
      await scene.ask(
        master.port,
        'EVAL',
        "redis.call('SELECT', 20) redis.call('SET', 'a', 'other')",
        0,
      );
      return { nodes: [replica], witnesses: [replica] };
    },
  },
};
