/**
 * Job queues must process each job once and in order, including the job that was running when the
 * master failed.
 */
import Bull from 'bull';
import * as BullMq from 'bullmq';
import * as Resque from 'node-resque';
import { expect, vi } from 'vitest';
import { WorkerScript, ignore, STALL_MS, WORKED } from './WorkerScript.ts';
import { POLLING, TAG, type Program } from './Program.ts';

export const bull: Program = {
  name: 'bull',
  async run(site) {
    const script = new WorkerScript();
    const queue = new Bull<{ job: string }>('mail', {
      prefix: `${TAG}bull`,
      // Bull needs RESP2, and its types refer to its own copy of ioredis.
      createClient: () => site.connect(2) as never,
      settings: { lockDuration: STALL_MS },
    });
    queue.on('error', ignore);
    // Bull reports a failed worker loop twice: as an error event, and by rejecting this promise.
    queue.process(({ data }) => script.work(data.job)).catch(ignore);
    const worked = await script.run(site.masterDies, {
      add: (job, delay) => queue.add({ job }, { attempts: 2, delay }),
      countDone: () => queue.getCompletedCount(),
    });
    await queue.close(true);
    return worked;
  },
  expected: WORKED,
};

export const nodeResque: Program = {
  name: 'node-resque',
  needsSentinels: true,
  async run(site) {
    const script = new WorkerScript();
    const connection = { redis: site.connect() as never };
    const jobs = { mail: { perform: (job: string) => script.work(job) } };
    const queue = new Resque.Queue({ connection }, jobs);
    const worker = new Resque.Worker({ connection, queues: ['mail'], timeout: 50 }, jobs);
    const scheduler = new Resque.Scheduler({ connection, timeout: 50 });
    for (const part of [queue, worker, scheduler]) {
      (part as Resque.Queue).on('error', ignore);
      await part.connect();
    }
    await Promise.all([worker.start(), scheduler.start()]);
    const worked = await script.run(site.masterDies, {
      add: (job, delayMs) =>
        delayMs > 0
          ? queue.enqueueIn(delayMs, 'mail', 'mail', [job])
          : queue.enqueue('mail', 'mail', [job]),
      countDone: async () => {
        // This library does not retry failed jobs automatically.
        for (const failed of await queue.failed(0, -1)) await queue.retryAndRemoveFailed(failed);
        return Number((await queue.stats())['processed'] ?? 0);
      },
    });
    await Promise.all([worker.end(), scheduler.end(), queue.end()]);
    return worked;
  },
  expected: WORKED,
};

/** BullMQ's events are a stream, on which a reader is blocked when the master fails. */
export const bullmq: Program = {
  name: 'bullmq',
  async run(site) {
    const script = new WorkerScript();
    const options = () => ({ connection: site.connect(), prefix: `${TAG}bullmq` });
    const queue = new BullMq.Queue('mail', options());
    const events = new BullMq.QueueEvents('mail', { ...options(), lastEventId: '0' });
    const workerOptions = { ...options(), lockDuration: STALL_MS };
    const worker = new BullMq.Worker('mail', ({ name }) => script.work(name), workerOptions);
    const completed: unknown[] = [];
    events.on('completed', ({ returnvalue }) => completed.push(returnvalue));
    for (const part of [queue, events, worker]) (part as BullMq.Queue).on('error', ignore);
    const worked = await script.run(site.masterDies, {
      add: (job, delay) => queue.add(job, {}, { attempts: 2, delay }),
      countDone: () => queue.getCompletedCount(),
    });
    await vi.waitFor(() => expect(completed).toContain('last is done'), POLLING);
    await Promise.all([worker.close(), events.close(), queue.close()]);
    return { worked, told: completed };
  },
  expected: { worked: WORKED, told: [...new Set(WORKED)].map((job) => `${job} is done`) },
};
