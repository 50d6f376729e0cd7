/** The deployment and the incident from which each runbook starts. */
import type { Operator, Roles } from './Operator.ts';
import { ask, type Deployment, type DiskFault } from './Testbed.ts';

export interface Situation extends Pick<Deployment, 'mode' | 'replicas'> {
  readonly runbook: string;
  readonly roles: Roles;
  /** The first and the last step, if only some apply. */
  readonly steps?: readonly [number, number];
  /** Absent if the runbook applies both with and without an AOF. */
  readonly hasAof?: boolean;
  readonly directives?: readonly string[];
  /** Set if a master has crashed, so that the page allows the loss of the replication lag. */
  readonly losesLag?: true;
  /** The page's advice for another crash. By default, the operator stops. */
  readonly afterCrash?: 'promote' | 'abortOrFinish';
  readonly begin?: (operator: Operator) => Promise<void>;
  /** Makes the step of a "During" abort path fail, and returns a function that ends the fault. */
  readonly obstruct?: (operator: Operator) => Promise<() => Promise<unknown>>;
}

const SINGLE = { mode: 'replication', replicas: 0, roles: { NODE: ['A'] } } as const;
const PLAIN = {
  mode: 'replication',
  replicas: 2,
  roles: { OLD: ['A'], NEW: ['A/1'], OTHER: ['A/2'] },
  afterCrash: 'promote',
} as const;
const MONITORED = { OLD: ['A'], S1: ['S1'], S2: ['S2'], S3: ['S3'] };
/** A rewrite takes longer than a step, as it does with a large dataset. */
const REWRITE_US = 6e6;

export const SITUATIONS = {
  'enable-aof': { ...SINGLE, runbook: 'enable-aof', hasAof: false, begin: slowDownSaving },
  'misconf (snapshot)': {
    ...SINGLE,
    runbook: 'misconf',
    steps: [1, 2],
    hasAof: false,
    async begin({ testbed }) {
      testbed.setDiskFault('A', 'flush');
      await ask(testbed, 'A', 'BGSAVE');
    },
  },
  'misconf (AOF write)': {
    ...SINGLE,
    runbook: 'misconf',
    steps: [3, 3],
    hasAof: true,
    begin: failAof('write'),
  },
  'misconf (AOF flush)': {
    ...SINGLE,
    runbook: 'misconf',
    steps: [3, 7],
    hasAof: true,
    begin: failAof('flush'),
  },
  'promote-replica': {
    ...PLAIN,
    runbook: 'promote-replica',
    losesLag: true,
    begin: ({ testbed }) => testbed.signal('A', 'SIGKILL'),
  },
  'switch-master': { ...PLAIN, runbook: 'switch-master', obstruct: announceClosedPort },
  'sentinel-failover': {
    runbook: 'sentinel-failover',
    mode: 'sentinel',
    replicas: 2,
    roles: { ...MONITORED, REPLICA: ['A/1', 'A/2'] },
    afterCrash: 'abortOrFinish',
  },
  'restart-cluster': {
    runbook: 'restart-cluster',
    mode: 'cluster',
    replicas: 1,
    roles: { OLD: ['A'], NEW: ['A/1'] },
    async obstruct({ testbed }) {
      for (const voter of ['B', 'C']) await testbed.signal(voter, 'SIGSTOP');
      return () => Promise.all(['B', 'C'].map((voter) => testbed.signal(voter, 'SIGCONT')));
    },
  },
  upgrade: {
    runbook: 'upgrade',
    mode: 'sentinel',
    replicas: 1,
    roles: { ...MONITORED, REPLICA: ['A/1'] },
  },
  'lost-majority': {
    runbook: 'lost-majority',
    mode: 'cluster',
    replicas: 1,
    roles: { OLD: ['A', 'B'], NEW: ['A/1'] },
    // The replicas' data is soon too old for an election, so the second shard needs a takeover too.
    directives: ['cluster-replica-validity-factor 1', 'repl-ping-replica-period 1'],
    losesLag: true,
    afterCrash: 'abortOrFinish',
    async begin({ testbed }) {
      for (const master of ['A', 'B']) await testbed.signal(master, 'SIGKILL');
    },
  },
} as const satisfies Readonly<Record<string, Situation>>;

async function slowDownSaving({ testbed, writers }: Operator): Promise<void> {
  const delayUs = Math.round(REWRITE_US / (writers[0]?.acknowledged.length ?? 1));
  await ask(testbed, 'A', `CONFIG SET rdb-key-save-delay ${delayUs}`);
}

function failAof(fault: DiskFault): (operator: Operator) => Promise<void> {
  return async (operator) => {
    await slowDownSaving(operator);
    operator.testbed.setDiskFault('A', fault);
  };
}

async function announceClosedPort({
  testbed,
  variables,
}: Operator): Promise<() => Promise<unknown>> {
  variables['NEW_PORT'] = String(testbed.closedPort);
  await ask(testbed, 'A/1', `CONFIG SET replica-announce-port ${testbed.closedPort}`);
  await ask(testbed, 'A/1', 'CLIENT KILL TYPE master');
  await testbed.wait(3);
  return () => ask(testbed, 'A/1', 'CONFIG SET replica-announce-port 0');
}
