/** Injects random faults and operator actions into a deployment, and repairs it at the end. */
import type { LiveWorld } from '../../src/host/live/LiveWorld.ts';
import { serverOf } from '../../src/engine/kernel/Installation.ts';
import type { World } from '../../src/engine/index.ts';
import { profileNamed, type Rules } from '../../src/protocol/servers/profiles.ts';
import type { WorldInput } from '../../src/protocol/WorldInput.ts';
import { chance, pick, type RandomSource } from '../simulation/RandomSource.ts';
import { drawSupervisorFault } from '../simulation/withSupervisor.ts';
import { drawUpgrade, upgraded } from '../simulation/withVersions.ts';
import { TAGS } from './Application.ts';
import type { Deployment } from './drawDeployment.ts';
import type { ExternalClients } from './ExternalClients.ts';
import { keySlot } from '../../src/engine/keyspace/keySlot.ts';

const RECOVERY_MS = 12_000;
const LOAD_MS = 100;

export class Operator {
  private readonly random: RandomSource;
  private readonly live: LiveWorld;
  private readonly clients: ExternalClients;
  private readonly deployment: Deployment;
  private readonly changesVersions: boolean;
  /** The remaining steps of the migration in progress. */
  private migration: (() => void)[] = [];
  /** The keys that MIGRATE has sent to a node while it was paused. */
  private readonly sentToPaused: (readonly [key: string, target: number])[] = [];

  constructor(
    random: RandomSource,
    live: LiveWorld,
    clients: ExternalClients,
    deployment: Deployment,
    changesVersions: boolean,
  ) {
    this.changesVersions = changesVersions;
    this.random = random;
    this.live = live;
    this.clients = clients;
    this.deployment = deployment;
  }

  /**
   * Injects a random fault. The engine may reject it, for example a restart on a machine without
   * power.
   */
  injectFault(): void {
    const { random, live } = this;
    if (live.setup.supervision !== undefined && chance(random, 40))
      return this.give(drawSupervisorFault(random, live.setup));
    const all = [...live.ports().keys()];
    const node = pick(random, chance(random, 85) ? this.deployment.servers : all);
    const others = all.filter((one) => one !== node && chance(random, 85));
    const hasFiles = !this.deployment.servers.includes(node) || chance(random, 70);
    const faults: readonly WorldInput[] = [
      { type: 'node.kill', node },
      { type: 'node.restart', node, files: hasFiles ? 'kept' : 'lost' },
      { type: 'node.restart', node, files: 'kept' },
      { type: 'host.powerCut', node },
      { type: 'host.powerOn', node },
      { type: chance(random, 50) ? 'node.pause' : 'node.resume', node },
      { type: 'link.cut', from: [node], to: others, ways: 'both', clients: false },
      { type: 'link.cut', from: [node], to: others, ways: 'both', clients: false },
      { type: 'link.heal', fault: 'all' },
    ];
    const isUpgrade = this.changesVersions && chance(random, 25);
    this.give(isUpgrade ? drawUpgrade(random, node) : pick(random, faults));
  }

  private give(input: WorldInput): void {
    this.live.give(this.changesVersions ? upgraded(this.random, input) : input);
  }

  operate(): void {
    const { random, clients } = this;
    const { mode, servers } = this.deployment;
    const node = pick(random, servers);
    if (chance(random, 70)) this.migrate();
    else if (chance(random, 50)) clients.ask(node, [pick(random, ['BGSAVE', 'BGREWRITEAOF'])]);
    else if (mode === 'cluster')
      clients.ask(node, ['CLUSTER', 'FAILOVER', ...pick(random, [[], ['FORCE'], ['TAKEOVER']])]);
    else if (mode === 'standalone') clients.ask(node, ['REPLICAOF', 'NO', 'ONE']);
    else clients.ask(servers.length, ['SENTINEL', 'FAILOVER', this.monitoredName()]);
  }

  /**
   * Ends every fault. In a deployment without automatic failover, it then reconfigures each shard
   * to have exactly one master.
   */
  repair(): void {
    const { live, clients } = this;
    live.give({ type: 'link.heal', fault: 'all' });
    if (live.setup.supervision !== undefined) this.endRollout();
    for (const node of live.ports().keys()) {
      live.give({ type: 'host.powerOn', node });
      live.give({ type: 'node.resume', node });
      if (live.nodes()[node]?.state === 'dead')
        live.give({ type: 'node.restart', node, files: 'kept' });
    }
    if (this.changesVersions) this.startUnreadable();
    clients.wait(RECOVERY_MS);
    while (this.migration.length > 0) this.migration.shift()?.();
    const isStandalone = this.deployment.mode === 'standalone';
    // Repeat until each shard has one master, because TCP can deliver a REPLICAOF NO ONE a minute
    // after it was sent to a node without power.
    do {
      if (isStandalone) this.followOneMaster();
      clients.wait(RECOVERY_MS);
    } while (isStandalone && this.hasRivalMasters());
  }

  /** Deletes the data of half of the nodes that could not start. */
  private startUnreadable(): void {
    const { live, clients, random } = this;
    clients.wait(LOAD_MS);
    for (const { index: node, state } of live.nodes())
      if (state === 'dead' && chance(random, 50))
        live.give({ type: 'node.restart', node, files: 'dataLost', config: 'repaired' });
  }

  /** Lets the pods that are being replaced start again, so that the repair finds them running. */
  private endRollout(): void {
    const { live, clients } = this;
    live.give({ type: 'rollout.pause' });
    for (const node of live.ports().keys()) live.give({ type: 'host.powerOn', node });
    clients.wait(RECOVERY_MS);
  }

  private hasRivalMasters(): boolean {
    const { processes } = this.deployment.setup;
    const masters = this.live.nodes().filter(({ role }) => role === 'master');
    return new Set(masters.map(({ index }) => processes[index]?.shard)).size < masters.length;
  }

  /**
   * Whether MIGRATE has sent this key to a paused node. Whether that node accepts the key is
   * unknown until it resumes.
   */
  isInTransit(key: string): boolean {
    return this.sentToPaused.some(([sent, target]) => sent === key && this.isPaused(target));
  }

  private isPaused(node: number): boolean {
    return this.live.nodes()[node]?.state === 'paused';
  }

  private followOneMaster(): void {
    const { processes } = this.deployment.setup;
    for (const shard of new Set(processes.map((one) => one.shard))) {
      const nodes = this.deployment.servers.filter((node) => processes[node]?.shard === shard);
      const started = nodes.filter((node) => this.live.nodes()[node]?.state !== 'dead');
      const master = pick(this.random, started.length > 0 ? started : nodes);
      const address = ['127.0.0.1', String(this.live.ports()[master])];
      for (const node of nodes)
        this.clients.ask(node, ['REPLICAOF', ...(node === master ? ['NO', 'ONE'] : address)]);
    }
  }

  private monitoredName(): string {
    return this.live.sentinels()[0]?.name ?? '';
  }

  /**
   * Runs only a few steps of a migration, so that faults and writes can occur between the steps.
   */
  private migrate(): void {
    const { random } = this;
    if (this.migration.length === 0) this.migration = this.planMigration();
    for (let steps = pick(random, [1, 2, 6]); steps > 0; steps--) this.migration.shift()?.();
  }

  private planMigration(): (() => void)[] {
    const { random, clients } = this;
    const tag = pick(random, TAGS);
    const masters = this.live.nodes().filter(({ role }) => role === 'master');
    const source = masters.find(({ index }) => this.keysOf(index, tag).length > 0)?.index;
    const targets = masters.filter(({ index }) => index !== source);
    if (source === undefined || targets.length === 0) return [];
    const target = pick(random, targets).index;
    const moveKeys = (count: number) => (): void => this.moveKeys(source, target, tag, count);
    if (this.deployment.mode !== 'cluster') return [moveKeys(3)];
    const [from, to] = [source, target].map((node) => clients.ask(node, ['CLUSTER', 'MYID'])[0]);
    if (typeof from !== 'string' || typeof to !== 'string') return [];
    const rulesOf = (node: number): Rules =>
      profileNamed(serverOf(this.live.world as World, node)).rules;
    const range = [String(keySlot(tag)), String(keySlot(tag))];
    if (rulesOf(source).sourceStartsMigration && chance(random, 60)) {
      const argv = ['CLUSTER', 'MIGRATESLOTS', 'SLOTSRANGE', ...range, 'NODE', to];
      return [(): void => void clients.ask(source, argv)];
    }
    if (rulesOf(target).targetStartsMigration && chance(random, 60))
      return [(): void => void clients.ask(target, ['CLUSTER', 'MIGRATION', 'IMPORT', ...range])];
    const setSlot = (node: number, state: string, id: string) => (): void =>
      void clients.ask(node, ['CLUSTER', 'SETSLOT', String(keySlot(tag)), state, id]);
    return [
      setSlot(target, 'IMPORTING', from),
      setSlot(source, 'MIGRATING', to),
      moveKeys(2),
      moveKeys(Infinity),
      setSlot(target, 'NODE', to),
      setSlot(source, 'NODE', to),
    ];
  }

  private keysOf(node: number, tag: string): readonly string[] {
    const [keys] = this.clients.ask(node, ['KEYS', `{${tag}}*`]);
    return Array.isArray(keys) ? (keys as string[]) : [];
  }

  private moveKeys(source: number, target: number, tag: string, count: number): void {
    const keys = this.keysOf(source, tag).slice(0, count);
    const { password } = this.deployment;
    const address = ['127.0.0.1', String(this.live.ports()[target])];
    const options = [
      ...(chance(this.random, 30) ? ['REPLACE'] : []),
      ...(password === null ? [] : ['AUTH', password]),
    ];
    if (this.isPaused(target)) for (const key of keys) this.sentToPaused.push([key, target]);
    if (keys.length > 0)
      this.clients.ask(source, [
        'MIGRATE',
        ...address,
        '',
        '0',
        '100',
        ...options,
        'KEYS',
        ...keys,
      ]);
  }
}
