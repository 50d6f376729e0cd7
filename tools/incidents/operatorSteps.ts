/** The actions of an operator in an incident, which are read-only commands and repair steps. */
import { splitWords } from '../../src/model/base/splitWords.ts';
import type { NodeInfo } from '../../src/node/bridge/library/slotscope.d.ts';
import { runCommand } from './terminalOutput.ts';
import { isError, type SceneAddress, type Scene } from './Scene.ts';

/** Returns what the terminal shows. It gets the text that the operator has seen so far. */
export type Question = (scene: Scene, shown: string) => Promise<string>;
/**
 * A copy of an incident has other ports, so a step gets a function that finds a node's port in it.
 * It throws if its precondition fails.
 */
export type Step = (scene: Scene, portOf: (port: number) => number) => Promise<unknown>;
export type OperatorAction = { readonly question: Question } | { readonly step: Step };

const READ_ONLY =
  /^(?:--askpass )?(?:PING|INFO|ROLE|CLUSTER (?:NODES|INFO)|CONFIG GET|SENTINEL (?:MASTERS?|REPLICAS|SENTINELS))\b/i;
const PROMOTION = /^(?:REPLICAOF NO ONE|CLUSTER FAILOVER (?:FORCE|TAKEOVER))$/;

/** @param role the role of the target at the time of the advice */
export function command(
  target: SceneAddress,
  line: string,
  role: NodeInfo['role'] | undefined,
): OperatorAction {
  const argv = splitWords(line) ?? [];
  if (READ_ONLY.test(line)) return { question: (scene) => runCommand(scene, target, argv) };
  return {
    async step(scene, portOf) {
      const port = portOf(target.port);
      const node = (await scene.nodes()).find((one) => one.port === port);
      if (PROMOTION.test(line) && role !== 'replica')
        throw new Error(`${line} goes to a node that is not a replica`);
      // An earlier step may have let this replica win its election.
      if (PROMOTION.test(line) && node?.role === 'master') return;
      const moved = argv.map((word) => (/^\d{5}$/.test(word) ? portOf(Number(word)) : word));
      const reply = await scene.ask(port, ...moved);
      await scene.world.advance(3_000);
      if (isError(reply)) throw new Error(reply.error);
    },
  };
}

type Act = (scene: Scene, node: NodeInfo) => Promise<unknown>;

export function onNodes(nodes: readonly NodeInfo[], act: Act): readonly OperatorAction[] {
  return nodes.map(({ port }) => ({
    async step(scene, portOf) {
      const node = (await scene.nodes()).find((one) => one.port === portOf(port));
      if (node !== undefined) await act(scene, node);
    },
  }));
}

export function onServers(act: Act): OperatorAction {
  return {
    async step(scene) {
      for (const node of await scene.nodes())
        if (node.state === 'up' && node.role !== 'sentinel') await act(scene, node);
    },
  };
}

export function setOnAll(name: string, value: string | number): OperatorAction {
  return onServers((scene, { port }) => scene.ask(port, 'CONFIG', 'SET', name, value));
}

export const HEAL: OperatorAction = { step: ({ world }) => world.heal() };
export const FREE_DISKS = onServers(({ world }, node) => world.disk(node, 'free').catch(() => {}));

export async function start({ world }: Scene, node: NodeInfo): Promise<void> {
  if (node.state !== 'dead') throw new Error(`${node.name} is started, but has not stopped`);
  await world.restart(node);
}

export async function restart({ world }: Scene, node: NodeInfo): Promise<void> {
  if (node.state === 'off') return;
  if (node.state !== 'dead') await world.kill(node);
  await world.restart(node);
}

export async function resume({ world }: Scene, node: NodeInfo): Promise<void> {
  if (node.state === 'paused') await world.resume(node);
}

export async function powerOn(scene: Scene, node: NodeInfo): Promise<void> {
  if (node.state === 'off') await scene.world.powerOn(node);
  if ((await scene.nodes()).some(({ port, state }) => port === node.port && state === 'dead'))
    await scene.world.restart(node);
}

async function importedSlots(scene: Scene, port: number): Promise<readonly number[]> {
  const list = await runCommand(scene, { port }, ['CLUSTER', 'NODES']);
  return [...list.matchAll(/\[(\d+)-<-/g)].map(([, slot]) => Number(slot));
}

/** Moves each open slot to the node that imports it. */
export async function finishMigrations(scene: Scene): Promise<void> {
  for (const { port } of await scene.nodes())
    for (const slot of await importedSlots(scene, port))
      await scene.world.moveSlot(slot, port).catch(() => {});
}

/** Deletes the keys of each slot that a node imports, and closes the slot. */
export async function dropOldKeys(scene: Scene, { port }: NodeInfo): Promise<void> {
  for (const slot of await importedSlots(scene, port)) {
    const keys = (await scene.ask(port, 'CLUSTER', 'GETKEYSINSLOT', slot, 1_000)) as string[];
    for (const key of keys) {
      await scene.ask(port, 'ASKING');
      await scene.ask(port, 'DEL', key);
    }
    await scene.ask(port, 'CLUSTER', 'SETSLOT', slot, 'STABLE');
  }
}

export async function meetAll(scene: Scene): Promise<void> {
  const [first, ...others] = await scene.nodes();
  for (const { port } of others)
    await scene.ask(port, 'CLUSTER', 'MEET', '127.0.0.1', first?.port ?? 0);
}

/** Does what `redis-cli --cluster create` does, which refuses a node that has slots. */
export async function createCluster(scene: Scene): Promise<void> {
  const nodes = await scene.nodes();
  if (nodes.some(({ slots }) => slots > 0)) throw new Error('the nodes are not empty');
  const startOf = (at: number): number => Math.round((at * 16_384) / nodes.length);
  for (const [at, { port }] of nodes.entries())
    await scene.ask(port, 'CLUSTER', 'ADDSLOTSRANGE', startOf(at), startOf(at + 1) - 1);
  await meetAll(scene);
}

/** The lines in which an operator recognizes a node that is out of reach. Each captures its port. */
const FAILING = [
  /:(\d+)@\S+ \S*fail/g,
  /"port"\s+\d+\) "(\d+)"\s+(?:\S.*\s+){2}\d+\) "flags"\s+\d+\) "\S*s_down/g,
  /,port=(\d+),state=/g,
  /timedout replica .*:(\d+)$/gm,
  /Connection with replica \S+:(\d+) lost/g,
];

export async function pingFailing(scene: Scene, shown: string): Promise<string> {
  const ports = new Set(
    FAILING.flatMap((pattern) => [...shown.matchAll(pattern)].map(([, port]) => Number(port))),
  );
  const nodes = await scene.nodes();
  const texts = [];
  // The operator notices a port that was cut short.
  for (const port of ports)
    if (String(port).length === String(nodes[0]?.port).length)
      texts.push(await runCommand(scene, { port }, ['PING']));
  return texts.join('\n');
}

/** Asks the master that a replica's INFO or a Sentinel's reply names, if there is one. */
export function onMaster(read: (scene: Scene, port: number) => Promise<string>): OperatorAction {
  return {
    async question(scene, shown) {
      const [, own, watched] =
        /master_port:(\d+)|SENTINEL MASTER [^]*?"port"\s+\d+\) "(\d+)"/.exec(shown) ?? [];
      return (own ?? watched) === undefined ? '' : read(scene, Number(own ?? watched));
    },
  };
}
