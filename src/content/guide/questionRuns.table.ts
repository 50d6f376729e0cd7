/** The runs of the common questions whose answer the picture cannot show. */
import type { LinkedRun } from './LinkedRun.ts';

const MASTERS = { replicas: 0, workload: { clients: 0 } } as const;
const ALONE = { ...MASTERS, kind: 'replication' } as const;

export const QUESTION_RUNS: Readonly<Record<string, LinkedRun>> = {
  'slot-count': { world: MASTERS, script: [], atS: 12, tab: 'messages' },
  'aof-rewrite': {
    world: { ...ALONE, config: { appendonly: 'yes' } },
    script: ['2 A> SET stock 9', '3 A> BGREWRITEAOF', '4 A> SET stock 8', '6 kill A for 1 s'],
    atS: 8,
    logOf: 'A',
  },
  'big-key': {
    world: {
      ...ALONE,
      config: { 'slowlog-log-slower-than': '1000' },
      workload: { ratePerSecond: 20, traffic: { largeKeyFields: 20_000 } },
    },
    script: ['4 A> HLEN catalog', '4.1 A> SLOWLOG GET 1'],
    atS: 4.2,
  },
};
