/** Six real or simulated processes on local ports. The first is the master that will be killed. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Cluster, Redis } from 'ioredis';
import { expect, vi } from 'vitest';
import { RunningBridge } from '../../conformance/bridge/RunningBridge.ts';
import { runProgram } from '../../conformance/bridge/runProgram.ts';
import { freePorts } from '../../../tools/realServers/freePorts.ts';
import { realDeployment, simulatedDeployment } from '../../conformance/sentinel/Deployment.ts';
import { RealProcess } from '../../../tools/realServers/RealProcess.ts';
import { POLLING, type Client, type Site } from './Program.ts';

export type Side = 'real' | 'simulated';

export interface Servers {
  readonly masterPort: number;
  /** The number of that master's replicas. */
  readonly replicas: number;
  readonly connect: Site['connect'];
  killMaster(): Promise<unknown>;
  stop(): Promise<unknown>;
}

const HOST = '127.0.0.1';
const NODES = [0, 1, 2, 3, 4, 5];
/** The client options that the queue libraries' manuals require. */
const WAITING = { maxRetriesPerRequest: null, enableReadyCheck: false };

export async function askAt(port: number, line: string): Promise<string> {
  return (await runProgram('redis-cli', ['-p', String(port), ...line.split(' ')])).stdout;
}

/** A master, two replicas and three Sentinels that know them and each other. */
export async function sentinelServers(side: Side): Promise<Servers> {
  const deployment = await (side === 'real' ? realDeployment() : simulatedDeployment());
  const { firstPort } = deployment;
  const sentinels = [3, 4, 5].map((node) => ({ host: HOST, port: firstPort + node }));
  for (const { port } of sentinels) {
    // Shorten the failover timeout, so that after a split vote the Sentinels retry before the test
    // times out.
    await askAt(port, 'SENTINEL SET mymaster failover-timeout 8000');
    await vi.waitFor(
      async () => expect(await askAt(port, 'INFO sentinel')).toContain('slaves=2,sentinels=3'),
      POLLING,
    );
  }
  return {
    masterPort: firstPort,
    replicas: 2,
    connect: (protocol = 3) => new Redis({ sentinels, name: 'mymaster', protocol, ...WAITING }),
    killMaster: () => deployment.kill(0),
    stop: () => deployment.stop(),
  };
}

/** Three masters with a replica each. */
export async function clusterServers(side: Side): Promise<Servers> {
  const processes = await (side === 'real' ? realCluster() : simulatedCluster());
  const nodes = NODES.map((node) => ({ host: HOST, port: processes.masterPort + node }));
  for (const { port } of nodes) {
    const replicas = async (): Promise<unknown> =>
      (await askAt(port, 'CLUSTER NODES')).match(/slave/g);
    await vi.waitFor(async () => expect(await replicas()).toHaveLength(3), POLLING);
    await vi.waitFor(
      async () => expect(await askAt(port, 'CLUSTER INFO')).toContain('cluster_state:ok'),
      POLLING,
    );
  }
  // By default ioredis gives up on a command after 16 attempts, which is less time than a failover
  // takes.
  const connect = (protocol: 2 | 3 = 3): Client =>
    new Cluster(nodes, { maxRedirections: 1000, redisOptions: { protocol, ...WAITING } });
  return { ...processes, replicas: 1, connect };
}

type Processes = Pick<Servers, 'masterPort' | 'killMaster' | 'stop'>;

async function simulatedCluster(): Promise<Processes> {
  const bridge = await RunningBridge.start({ nodes: NODES.length });
  return {
    masterPort: bridge.port,
    killMaster: () => bridge.control('KILL', String(bridge.port)),
    stop: () => bridge.stop(),
  };
}

async function realCluster(): Promise<Processes> {
  const masterPort = await freePorts(NODES.length);
  const folder = mkdtempSync(join(tmpdir(), 'replicascope-programs-'));
  const lines = ['cluster-enabled yes', 'cluster-node-timeout 2000', 'repl-diskless-sync-delay 0'];
  const nodes = NODES.map(
    (node) => new RealProcess('server', masterPort + node, join(folder, String(node)), lines),
  );
  await Promise.all(nodes.map((node) => node.start()));
  const addresses = NODES.map((node) => `${HOST}:${masterPort + node}`);
  await askAt(
    masterPort,
    `--cluster create ${addresses.join(' ')} --cluster-replicas 1 --cluster-yes`,
  );
  return {
    masterPort,
    killMaster: async () => nodes[0]?.kill(),
    stop: async () => {
      await Promise.all(nodes.map((node) => node.kill()));
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
