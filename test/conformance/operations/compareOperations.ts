/** Real servers on loopback that mirror a simulated run, and that run the commands which it shows. */
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { nodeStatuses } from '../../../src/engine/index.ts';
import { isSentinel } from '../../../src/protocol/deployment.ts';
import type { ServerName } from '../../../src/protocol/servers/serverNames.ts';
import { freePorts } from '../../../tools/realServers/freePorts.ts';
import { RealProcess } from '../../../tools/realServers/RealProcess.ts';
import { serverProgram } from '../../../tools/realServers/serverPrograms.ts';
import type { ObservedOptions } from '../../support/observedRun.ts';
import { OperatedRun } from '../../support/OperatedRun.ts';

const KEYS = 2_000;
/** Each node saves nodes.conf for every moved slot, which takes minutes on a disk. */
const SCRATCH = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();

/** Runs each operation in the simulation and on real servers, and returns the topologies after each. */
export async function compareOperations(
  server: ServerName,
  options: ObservedOptions,
  lines: readonly string[],
) {
  const real: unknown[] = [];
  const simulated: unknown[] = [];
  const run = new OperatedRun({ ...options, server, workload: { clients: 0 } });
  const twin = new RealTwin(run, server, await freePorts(10));
  try {
    await twin.create();
    for (const line of lines) {
      const { state, steps } = run.start(line).finish();
      if (state !== 'done') throw new Error(`"${line}" failed in the simulation`);
      await twin.startNewNodes();
      await twin.shell(steps.flatMap(({ commands }) => commands).join('\n'));
      real.push({ line, ...(await twin.realTopology()), keys: await twin.countKeys() });
      simulated.push({ line, ...twin.simulatedTopology(), keys: KEYS });
    }
    return { real, simulated };
  } finally {
    await twin.close();
  }
}

class RealTwin {
  readonly #folder = mkdtempSync(join(SCRATCH, 'slotscope-operations-'));
  readonly #processes: RealProcess[] = [];
  readonly #ids = new Map<string, string>();
  readonly #run: OperatedRun;
  readonly #server: ServerName;
  readonly #firstPort: number;
  readonly #isCluster: boolean;

  constructor(run: OperatedRun, server: ServerName, firstPort: number) {
    this.#run = run;
    this.#server = server;
    this.#firstPort = firstPort;
    this.#isCluster = run.summary.slots !== undefined;
  }

  /** The run must begin with one server, or with a cluster without replicas. */
  async create() {
    await this.startNewNodes();
    const addresses = this.#run.summary.nodes.map(({ ip, port }) => `${ip}:${port}`);
    if (this.#isCluster)
      await this.shell(`redis-cli --cluster create ${addresses.join(' ')} --cluster-yes
        for node in ${addresses.join(' ')}; do until redis-cli -u redis://$node CLUSTER INFO | grep -q state:ok; do sleep 0.2; done; done`);
    await this.shell(`seq -f 'SET "key %g" x' ${KEYS} | redis-cli -c -h 10.0.0.1 -p 7000`);
  }

  async startNewNodes() {
    const { config } = this.#run.world.shared.setup;
    for (const node of this.#run.summary.nodes.slice(this.#processes.length)) {
      const lines = isSentinel(node) ? [] : Object.entries(config).map((pair) => pair.join(' '));
      const folder = join(this.#folder, String(node.index));
      const process = new RealProcess(
        node.kind,
        this.#firstPort + node.index,
        folder,
        lines,
        this.#server,
      );
      this.#processes.push(process);
      await process.start();
      if (this.#isCluster) this.#ids.set(node.id, await this.#ask(node.index, 'CLUSTER MYID'));
    }
  }

  /** Runs a script with loopback addresses and the real node IDs. */
  async shell(script: string) {
    const local = script
      .replaceAll(/\b[\da-f]{40}\b/g, (id) => this.#ids.get(id) ?? id)
      .replaceAll(/(?<=10\.0\.0\.\d+(?::| | -p )|port=)700(\d)/g, (_, node) =>
        String(this.#firstPort + Number(node)),
      )
      .replaceAll(/\b\d+(?:\.\d+){3}\b/g, '127.0.0.1');
    const password = this.#run.world.shared.setup.config['requirepass'];
    const PATH = `${dirname(serverProgram(this.#server))}${delimiter}${process.env['PATH']}`;
    const env = { PATH, ...(password && { REDISCLI_AUTH: password }) };
    return (
      await promisify(execFile)('sh', ['-c', local], { env, timeout: 400_000, maxBuffer: 1e8 })
    ).stdout.trim();
  }

  #ask(node: number, command: string) {
    return this.shell(`redis-cli -h 127.0.0.1 -p ${this.#firstPort + node} ${command} || true`);
  }

  /**
   * redis-cli breaks ties between masters by the random order of CLUSTER NODES, so numbers of slots
   * are compared, and without their owners.
   */
  simulatedTopology() {
    const { world, summary } = this.#run;
    const statuses = nodeStatuses(world);
    const roles = statuses.map(({ index, role, masterPort }) => {
      const view = summary.sentinels.find(({ node }) => node === index);
      if (view)
        return `monitors ${view.address}: ${view.replicas.length} replicas, ${view.peers.length} peers, quorum ${view.quorum}`;
      return role === 'replica' ? `replica of ${masterPort - 7_000}` : role;
    });
    const slots = statuses.map((node) => node.slots);
    const known = world.servers.map((one) => one?.cluster?.known.length ?? 0);
    return { roles, known, slots: slots.toSorted((a, b) => a - b) };
  }

  async realTopology() {
    const roles: string[] = [];
    const slots: number[] = [];
    const known: number[] = [];
    for (const node of this.#processes.keys()) {
      roles.push(await this.#describeRole(node));
      const table = this.#isCluster ? await this.#ask(node, 'CLUSTER NODES') : '';
      const ranges = /myself.*connected (.*)/.exec(table)?.[1]?.split(' ') ?? [];
      const sizes = ranges
        .map((range) => range.split('-').map(Number))
        .map(([first = 0, last = first]) => last - first + 1);
      slots.push(sizes.reduce((sum, size) => sum + size, 0));
      known.push(table.split('\n').filter(Boolean).length);
    }
    return { roles, known, slots: slots.toSorted((a, b) => a - b) };
  }

  async #describeRole(node: number) {
    const [role, , port] = (await this.#ask(node, 'ROLE')).split('\n');
    if (role === 'slave') return `replica of ${Number(port) - this.#firstPort}`;
    if (role !== 'sentinel') return role || 'unknown';
    const fields = (await this.#ask(node, 'SENTINEL MASTER mymaster')).split('\n');
    const field = (name: string) => Number(fields[fields.indexOf(name) + 1]);
    return `monitors ${field('port') - this.#firstPort}: ${field('num-slaves')} replicas, ${field('num-other-sentinels')} peers, quorum ${field('quorum')}`;
  }

  async countKeys() {
    let count = 0;
    for (const { index, role } of nodeStatuses(this.#run.world))
      if (role === 'master') count += Number(await this.#ask(index, 'DBSIZE'));
    return count;
  }

  async close() {
    await Promise.all(this.#processes.map((process) => process.kill()));
    rmSync(this.#folder, { recursive: true });
  }
}
