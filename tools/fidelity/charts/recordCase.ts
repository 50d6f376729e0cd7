/** Installs a chart on real servers, restarts it while a client writes, and counts what was lost. */
import { setTimeout as sleep } from 'node:timers/promises';
import { WRITER } from '../restarts/cases.ts';
import { Client, order } from '../restarts/Client.ts';
import { until } from '../restarts/RealDeployment.ts';
import type { ChartCase, Measurement } from './cases.ts';
import { RealRelease } from './RealRelease.ts';
import { PORTS, type Manifests } from './render.ts';

const POLL_MS = 500;
/** A Sentinel needs this long to learn of a replica's state, and to demote a second master. */
const SETTLE_MS = 12_000;

/** Writes new keys to the master that the first reachable Sentinel names. */
class Writer {
  readonly acknowledged: string[] = [];
  longestGapMs = 0;
  acknowledgedAtMs = performance.now();
  readonly servers: readonly Client[];
  readonly sentinels: readonly Client[];
  readonly #release: RealRelease;

  constructor(release: RealRelease) {
    this.#release = release;
    this.servers = release.pods.map(({ ip }) => new Client(PORTS.server, ip));
    this.sentinels = release.pods.map(({ ip }) => new Client(PORTS.sentinel, ip));
  }

  async run(signal: AbortSignal): Promise<void> {
    this.acknowledgedAtMs = performance.now();
    for (let serial = 0; !signal.aborted; serial++) {
      const reply = await (await this.master())?.ask('SET', `write:${serial}`, 1);
      this.longestGapMs = Math.max(this.longestGapMs, performance.now() - this.acknowledgedAtMs);
      if (reply === 'OK') {
        this.acknowledged.push(`write:${serial}`);
        this.acknowledgedAtMs = performance.now();
      }
      await sleep(2 * WRITER.intervalMs);
    }
  }

  async master(): Promise<Client | undefined> {
    for (const sentinel of this.sentinels) {
      const reply = await sentinel.ask('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
      const pod = Array.isArray(reply) ? this.#release.podAt(String(reply[0])) : undefined;
      if (pod !== undefined) return this.servers.find(({ host }) => host === pod.ip);
    }
    return undefined;
  }

  /** Whether the first pod is the master of all others, and every Sentinel knows every node. */
  async isWhole(): Promise<boolean> {
    const { length } = this.servers;
    const views = await Promise.all(this.sentinels.map((one) => one.fields('INFO', 'sentinel')));
    const replicas = await Promise.all(
      this.servers.slice(1).map((one) => one.fields('INFO', 'replication')),
    );
    return (
      views.every((view) =>
        view['master0']?.includes(`slaves=${length - 1},sentinels=${length}`),
      ) && replicas.every((info) => info['master_link_status'] === 'up')
    );
  }
}

export async function recordCase(
  { restart }: ChartCase,
  manifests: Manifests,
  work: string,
  subnet: string,
): Promise<Measurement> {
  const release = new RealRelease(manifests, work, subnet);
  const writer = new Writer(release);
  const end = new AbortController();
  try {
    for (const [ordinal, pod] of release.pods.entries()) {
      await release.create(pod, true);
      await until(`${pod.name} did not start`, POLL_MS, async () => {
        const answer = await writer.sentinels[ordinal]?.ask('PING');
        return answer === 'PONG' && (ordinal > 0 || release.isReady(pod));
      });
    }
    await until('the pods did not find each other', POLL_MS, () => writer.isWhole());
    const writing = writer.run(end.signal);
    await sleep(SETTLE_MS);
    writer.longestGapMs = 0;
    await play(restart, release, (manifests.set.spec.minReadySeconds ?? 0) * 1_000);
    await sleep(SETTLE_MS);
    await until(
      'writes did not resume',
      POLL_MS,
      async () => performance.now() - writer.acknowledgedAtMs < POLL_MS,
    );
    end.abort();
    await writing;
    const master = await writer.master();
    if (master === undefined) throw new Error('no Sentinel names a master');
    const kept = Number(await order(master, 'EXISTS', ...writer.acknowledged));
    const { length } = writer.acknowledged;
    return {
      acknowledged: length,
      lost: length - kept,
      outageS: Math.round(writer.longestGapMs / 100) / 10,
    };
  } finally {
    end.abort();
    await release.stop();
    for (const client of [...writer.servers, ...writer.sentinels]) client.close();
  }
}

/** The first pod is the master. */
async function play(
  restart: ChartCase['restart'],
  release: RealRelease,
  minReadyMs: number,
): Promise<void> {
  const [first, ...others] = release.pods;
  if (first === undefined) return;
  if (restart === 'crash')
    return first.containers.find(({ spec }) => spec.name === 'redis')?.crash();
  for (const pod of restart === 'rollout' ? others.toReversed() : []) {
    await release.replace(pod, false);
    await until(`${pod.name} was not ready`, POLL_MS, async () => release.isReady(pod));
    await sleep(minReadyMs);
  }
  await release.replace(first, restart === 'forceDelete');
}
