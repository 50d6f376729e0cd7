/** Real servers on loopback, with data, on which one trial performs the commands of a step. */
import { execFile } from 'node:child_process';
import { appendFileSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { vi } from 'vitest';
import type { ServerName } from '../../../src/model/protocol/servers/serverNames.ts';
import { formedNodesConf } from '../../../tools/realServers/formedNodesConf.mjs';
import { freePorts } from '../../../tools/realServers/freePorts.ts';
import { RealProcess } from '../../../tools/realServers/RealProcess.ts';
import { serverProgram } from '../../../tools/realServers/serverPrograms.ts';

export const HOST = '127.0.0.1';
/** Every key is in this slot, which the first master owns. Its value is its name. */
export const SLOT = 0;
export const KEYS = Array.from({ length: 100 }, (_, at) => `{06S}${at}`);
export const MASTER_NAME = 'mymaster';
export const POLL = { timeout: 60_000, interval: 100 };

/** Each node saves nodes.conf for every moved slot, which is slow on a disk. */
const SCRATCH = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();
const SERVER = ['save ""', 'repl-diskless-sync-delay 0'];
const CLUSTER = ['cluster-enabled yes', 'cluster-allow-replica-migration no'];
const CONNECTION = {
  protocol: 2,
  lazyConnect: true,
  enableReadyCheck: false,
  retryStrategy: () => null,
} as const;

type Values = Readonly<Record<string, string | number>>;

export interface Census {
  /** The keys that a client can read from a master. */
  readonly keys: number;
  readonly masters: number;
}

export class TrialDeployment {
  /** The commands that have been performed, with their placeholders. */
  readonly performed = new Set<string>();
  readonly #server: ServerName;
  readonly #folder = mkdtempSync(join(SCRATCH, 'slotscope-advice-'));
  readonly #processes: RealProcess[] = [];
  /** The connection to each running node. */
  readonly #clients = new Map<number, Redis>();
  #firstPort = 0;
  readonly #sentinels = new Set<number>();

  constructor(server: ServerName) {
    this.#server = server;
  }

  portOf(node: number): number {
    return this.#firstPort + node;
  }

  /** The ID of a node that `startCluster` has started. */
  idOf(node: number): string {
    return String(node + 1).repeat(40);
  }

  pathOf(node: number, file: string): string {
    return join(this.#folder, String(node), file);
  }

  /** Starts a master with the keys, and its replicas. */
  async startServers(replicas: number, ...lines: readonly string[]): Promise<void> {
    await this.start(await this.#add('server', [...SERVER, ...lines]));
    for (let count = 0; count < replicas; count++)
      await this.addServer(`replicaof ${HOST} ${this.portOf(0)}`);
    await this.#fill(replicas);
  }

  /** Starts a formed cluster with the keys. The first replica belongs to the first master. */
  async startCluster(
    masters: number,
    replicas = 0,
    edit = (text: string) => text,
    ...lines: readonly string[]
  ): Promise<void> {
    const nodes: number[] = [];
    while (nodes.length < masters + replicas)
      nodes.push(await this.#add('server', [...SERVER, ...CLUSTER, ...lines]));
    const members = nodes.map((node) => ({
      id: this.idOf(node),
      ip: HOST,
      port: this.portOf(node),
    }));
    for (const node of nodes)
      writeFileSync(this.pathOf(node, 'nodes.conf'), edit(formedNodesConf(members, masters, node)));
    await Promise.all(nodes.map((node) => this.start(node)));
    await this.#fill(Math.min(replicas, 1));
  }

  /** Starts a cluster of two masters, and moves every second key to database 1. Only Valkey 9 allows that. */
  async startClusterWithDatabases(): Promise<void> {
    await this.startCluster(2, 0, undefined, 'cluster-databases 2');
    for (const key of KEYS.filter((_, at) => at % 2 === 1)) await this.ask(0, `MOVE ${key} 1`);
  }

  /** Lists the numbers of the databases that have keys. */
  async listDatabases(node: number): Promise<readonly string[]> {
    return (await this.ask(node, 'INFO keyspace')).match(/(?<=^db)\d+/gm) ?? [];
  }

  async addServer(...lines: readonly string[]): Promise<number> {
    const node = await this.#add('server', [...SERVER, ...lines]);
    await this.start(node);
    return node;
  }

  async addSentinel(master: number): Promise<number> {
    const monitor = `sentinel monitor ${MASTER_NAME} ${HOST} ${this.portOf(master)} 1`;
    const sentinel = await this.#add('sentinel', [monitor]);
    this.#sentinels.add(sentinel);
    await this.start(sentinel);
    // Shorter periods save most of the time of a trial.
    const periods = 'info-period 1000 publish-period 250 tilt-period 1000';
    await this.ask(sentinel, `SENTINEL DEBUG ${periods}`);
    return sentinel;
  }

  async #add(kind: 'server' | 'sentinel', lines: readonly string[]): Promise<number> {
    this.#firstPort ||= await freePorts(10);
    const node = this.#processes.length;
    const folder = this.pathOf(node, '');
    return (
      this.#processes.push(new RealProcess(kind, this.portOf(node), folder, lines, this.#server)) -
      1
    );
  }

  async #fill(replicas: number): Promise<void> {
    await this.#settle();
    await this.ask(0, `MSET ${KEYS.map((key) => `${key} ${key}`).join(' ')}`);
    await this.ask(0, `WAIT ${replicas} 0`);
  }

  /** @param lines directives to add to the node's configuration file first */
  async start(node: number, ...lines: readonly string[]): Promise<void> {
    appendFileSync(this.pathOf(node, 'redis.conf'), `\n${lines.join('\n')}\n`);
    await this.#processes[node]?.start();
    const client = new Redis(this.portOf(node), HOST, CONNECTION).on('error', () => {});
    this.#clients.set(node, client);
    // A Sentinel logs its start before it listens.
    await vi.waitFor(() => client.connect(), POLL);
  }

  async kill(node: number): Promise<void> {
    this.#clients.get(node)?.disconnect();
    this.#clients.delete(node);
    await this.#processes[node]?.kill();
  }

  /** Returns the reply with one line for each element, and rejects with an error reply. */
  async ask(node: number, line: string): Promise<string> {
    const [name = '', ...words] = line.split(' ');
    const client = this.#clients.get(node);
    // A Sentinel disconnects the clients of a server that it reconfigures.
    if (client?.status === 'end') await client.connect();
    return [await client?.call(name, ...words)].flat(3).join('\n');
  }

  /** Sends one of the step's own commands. */
  perform(node: number, command: string, values: Values = {}): Promise<string> {
    return this.ask(node, this.#fillIn(command, values));
  }

  /** Runs one of the step's programs, in the server's own version, and returns its exit status. */
  runProgram(command: string, values: Values, input = ''): Promise<number | null> {
    const [name = '', ...words] = this.#fillIn(command, values).split(' ');
    const program = serverProgram(this.#server, name === 'redis-cli' ? 'cli' : 'check-aof');
    return new Promise((resolve) => {
      const child = execFile(program, words, POLL, () => resolve(child.exitCode));
      child.stdin?.on('error', () => {}).end(input);
    });
  }

  #fillIn(command: string, values: Values): string {
    this.performed.add(command);
    const all: Values = { slot: SLOT, db: 0, name: MASTER_NAME, host: HOST, ...values };
    return command.replaceAll(/<([\w-]+)>/g, (whole, name: string) => String(all[name] ?? whole));
  }

  async until(node: number, line: string, wanted: string | RegExp): Promise<void> {
    await vi.waitFor(async () => {
      const reply = await this.ask(node, line);
      if (!new RegExp(wanted).test(reply)) throw new Error(`${line} lacks ${wanted}: ${reply}`);
    }, POLL);
  }

  #listServers(): readonly number[] {
    return [...this.#clients.keys()].filter((node) => !this.#sentinels.has(node));
  }

  /** Waits until every replica is in sync, and every member of a cluster serves requests. */
  async #settle(): Promise<void> {
    for (const node of this.#listServers()) {
      await this.until(node, 'INFO replication', /role:master|master_link_status:up/);
      if ((await this.ask(node, 'INFO cluster')).includes('cluster_enabled:1'))
        await this.until(node, 'CLUSTER INFO', /state:ok|slots_assigned:0\s[^]*known_nodes:1\s/);
    }
  }

  async takeCensus(): Promise<Census> {
    await this.#settle();
    const values = new Set<string>();
    let masters = 0;
    for (const node of this.#listServers()) {
      if (!(await this.ask(node, 'ROLE')).startsWith('master')) continue;
      masters++;
      for (const db of await this.listDatabases(node)) {
        await this.ask(node, `SELECT ${db}`);
        const replies = KEYS.map((key) => this.ask(node, `GET ${key}`).catch(() => ''));
        for (const value of await Promise.all(replies)) values.add(value);
      }
    }
    return { keys: KEYS.filter((key) => values.has(key)).length, masters };
  }

  async close(): Promise<void> {
    await Promise.all(this.#processes.map((_, node) => this.kill(node)));
    rmSync(this.#folder, { recursive: true });
  }
}
