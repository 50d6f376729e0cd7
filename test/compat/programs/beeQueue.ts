/**
 * bee-queue does not support Sentinel, so it gets one address that forwards to the current master,
 * as a proxy or a hosted Redis would provide. It loads its scripts only when a queue is created, so
 * after a failover it gets NOSCRIPT until then.
 */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import BeeQueue from 'bee-queue';
import type { Redis } from 'ioredis';
import { expect, vi } from 'vitest';
import { WorkerScript, ignore, STALL_MS, WORKED } from './WorkerScript.ts';
import { POLLING, type Program, type Site } from './Program.ts';

const HOST = '127.0.0.1';

/** @param follower a client that is connected to the current master */
async function proxyTo(follower: Redis): Promise<Server> {
  const proxy = createServer((visitor) => {
    visitor.on('error', ignore);
    void follower.ping().then(() => {
      const master = connect(follower.stream.remotePort as number, HOST);
      master.on('error', ignore).on('close', () => visitor.destroy());
      visitor.pipe(master).pipe(visitor);
    }, ignore);
  });
  await once(proxy.listen(0, HOST), 'listening');
  return proxy;
}

export const beeQueue: Program = {
  name: 'bee-queue',
  needsSentinels: true,
  async run(site) {
    const script = new WorkerScript();
    const proxy = await proxyTo(site.connect() as Redis);
    const redis = { host: HOST, port: (proxy.address() as AddressInfo).port };
    const settings = { redis, activateDelayedJobs: true, stallInterval: STALL_MS };
    const queue = new BeeQueue<string>('mail', settings);
    queue.on('error', ignore);
    queue.process(({ data }) => script.work(data));
    const add = (job: string, delayMs: number): Promise<unknown> => {
      const made = queue.createJob(job).retries(1);
      return (delayMs > 0 ? made.delayUntil(Date.now() + delayMs) : made).save();
    };
    const masterDies: Site['masterDies'] = async () => {
      await site.masterDies();
      await vi.waitFor(() => expect(add('refused', 0)).rejects.toThrow('NOSCRIPT'), POLLING);
      const another = new BeeQueue('other', { redis, isWorker: false, getEvents: false });
      another.on('error', ignore);
      await another.ready();
      await another.close();
    };
    const countDone = async (): Promise<number> => (await queue.checkHealth()).succeeded;
    const worked = await script.run(masterDies, { add, countDone });
    await queue.close();
    proxy.close();
    return worked;
  },
  expected: WORKED,
};
