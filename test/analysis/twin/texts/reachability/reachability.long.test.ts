/** One node's view gets a question, and the outcome of that question gets the cause. */
import { describe, expect, test } from 'vitest';
import { problemsOf } from '../../../../../src/analysis/twin/texts/problemsOf.ts';
import { checkEnglish } from '../../../../../src/text/sentences/check/checkEnglish.ts';
import { describeAdvice, describeFact } from '../../../../../src/text/sentences/texts/textWords.ts';
import { clusterNodesText } from '../../../../../tools/benchmarks/clusterNodesText.ts';
import { checkText } from '../../../../support/checkGiven.ts';
import { gatherTexts } from '../../../../support/gatherTexts.ts';

const LINES = clusterNodesText(3, (node) => `10.0.0.${node + 1}`)
  .trim()
  .split('\n');
const PORT = /:(\d+)@/.exec(LINES[1] ?? '')?.[1];
const B = `10.0.0.2:${PORT}`;

function withFlag(flag: string, ...nodes: number[]): string {
  return LINES.map((line, node) =>
    nodes.includes(node) ? line.replace(/ (master|slave)/, ` $1,${flag}`) : line,
  ).join('\n');
}

function ping(address: string, output: string): string {
  const [host, port] = address.split(':');
  return `\n$ redis-cli -h ${host} -p ${port} PING\n${output.replace('ADDRESS', address)}`;
}

const REFUSED = 'Could not connect to Redis at ADDRESS: Connection refused';
const REPLICA = `10.0.0.9:6379> INFO replication
role:slave
master_host:10.0.0.8
master_port:6379
master_link_status:down
master_link_down_since_seconds:40`;

async function findingsOf(text: string) {
  return (await checkText(text)).findings ?? [];
}

async function said(text: string): Promise<readonly string[]> {
  const t = checkEnglish();
  return problemsOf(await gatherTexts({ text })).map(
    (one) => `${describeFact(t, one)} ${describeAdvice(t, one)}`,
  );
}

describe('a master that is marked as failing', () => {
  test('gets a PING as its advice, and the twin’s kill is only a condition', async () => {
    const [first, ...others] = await findingsOf(withFlag('fail', 1).replace(/\n.* slave .*/g, ''));

    expect(first?.fix).toContain(`Run redis-cli -h 10.0.0.2 -p ${PORT} PING`);
    expect(first?.detail).toContain('network partition');
    expect(others.length).toBeGreaterThan(0);
    for (const { title } of others) expect(title).toContain(`If ${B} has stopped: `);
  });

  test.each([
    ['PONG', /is running, but.*Repair the network.*Do not promote/],
    ['(error) NOAUTH Authentication required.', /is running, but/],
    [
      REFUSED,
      /Nothing listens.*appendonly yes.*redis-cli -h 10\.0\.0\.\d -p \d+ CLUSTER FAILOVER FORCE/,
    ],
    ['^C', /does not answer.*kill -CONT/],
    [
      'Could not connect to Valkey at ADDRESS: Connection timed out',
      /machine is down or cut off.*promote no replica/,
    ],
  ])('has its cause once the PING has ended with %s', async (output, pattern) => {
    expect(await said(withFlag('fail', 1) + ping(B, output))).toEqual([
      expect.stringMatching(pattern),
    ]);
  });

  test('keeps its ID', async () => {
    const findings = await findingsOf(withFlag('fail', 1) + ping(B, 'PONG'));

    expect(findings.map(({ id }) => id)).toEqual([`info-master-failing/${B}`]);
  });

  test('is judged by the latest PING', async () => {
    expect(await said(withFlag('fail', 1) + ping(B, REFUSED) + ping(B, 'PONG'))).toEqual([
      expect.stringContaining('is running'),
    ]);
  });
});

describe('a takeover', () => {
  const view = withFlag('fail?', 1, 2);
  const third = /\S+(?=@)/.exec(LINES[2] ?? '')?.[0] ?? '';

  test('is advised with its risk once every suspected master has refused the connection', async () => {
    const [first] = await said(view + ping(B, REFUSED) + ping(third, REFUSED));

    expect(first).toMatch(/TAKEOVER and redis-cli .* TAKEOVER.*needs no votes/);
  });

  test.each([
    ['has not been asked', ''],
    ['answers', 'PONG'],
  ])('is not advised while one of them %s', async (_, output) => {
    const texts = await said(view + ping(B, REFUSED) + (output && ping(third, output)));

    expect(texts.join(' ')).not.toContain('TAKEOVER');
  });
});

test('a broken link is not called a partition just because the master answers', async () => {
  expect(await said(REPLICA)).toEqual([
    expect.stringContaining('redis-cli -h 10.0.0.8 -p 6379 INFO'),
  ]);
  expect(await said(REPLICA + ping('10.0.0.8:6379', 'PONG'))).toEqual([
    expect.stringMatching(/no link.*replica’s log/),
  ]);
  expect(await said(REPLICA + ping('10.0.0.8:6379', REFUSED))).toEqual([
    expect.stringContaining('add replicaof 10.0.0.9 6379 to the configuration of 10.0.0.8:6379'),
  ]);
});

test('a refused connection alone is a finding, with the risk of starting an empty master', async () => {
  const findings = await findingsOf(
    'Could not connect to Redis at 10.0.0.8:6379: Connection refused',
  );

  expect(findings[0]).toMatchObject({
    id: 'reply-no-answer/10.0.0.8:6379',
    fix: expect.stringContaining('overwrites'),
  });
});

test('the INFO of a server does not show that it has no Sentinels', async () => {
  const findings = await findingsOf(
    'role:master\nconnected_slaves:1\nslave0:ip=10.0.0.9,port=6379,state=online,offset=1,lag=0',
  );

  expect(findings[0]?.title).toContain('does not hold if Sentinels monitor it');
  expect(JSON.stringify(findings)).not.toContain('No Sentinel monitors');
});

test('an open slot stays when the list of a second node follows', async () => {
  const own = `${LINES[0]} [6000-<-${LINES[1]?.slice(0, 40)}]`;
  const second = LINES.join('\n')
    .replace('myself,', '')
    .replace(`${B}@${Number(PORT) + 10_000} `, '$&myself,');
  const text = `10.0.0.1:${PORT}> CLUSTER NODES\n${LINES.with(0, own).join('\n')}\n${B}> CLUSTER NODES\n${second}`;

  expect(await said(text)).toEqual([expect.stringContaining('Slot 6000 is open')]);
});

test('a Sentinel’s log shows only a part of the deployment, so its twin is not tested', async () => {
  const log = [
    '+monitor master shop 10.0.0.8 6379 quorum 2',
    '+slave slave 10.0.0.8:6380 10.0.0.8 6380 @ shop 10.0.0.8 6379',
    '+sdown slave 10.0.0.8:6380 10.0.0.8 6380 @ shop 10.0.0.8 6379',
  ].map((line) => `1:X 02 Mar 2026 09:00:00.000 # ${line}`);
  const ids = (await findingsOf(log.join('\n'))).map(({ id }) => id);

  expect(ids[0]).toMatch(/^log-/);
  expect(ids.filter((id) => !/^(?:log|unknown)-/.test(id))).toEqual([]);
});

test.each([
  ['has never synced', REPLICA.replace(':40', ':-1')],
  [
    'is not the only server in the text',
    `${REPLICA}\n10.0.0.7:6379> INFO replication\nrole:master\nconnected_slaves:0`,
  ],
])('a replica that %s is not named for the promotion', async (_, text) => {
  const advice = (await said(text + ping('10.0.0.8:6379', REFUSED))).join(' ');

  expect(advice).toContain('highest slave_repl_offset');
  expect(advice).not.toContain('REPLICAOF NO ONE');
});

test('the loopback address of a prompt is not given to another machine', async () => {
  const [advice] = await said(
    REPLICA.replace('10.0.0.9', '127.0.0.1') + ping('10.0.0.8:6379', REFUSED),
  );

  expect(advice).toContain('add replicaof HOST 6379');
});

test.each([
  ping(B, '(error) LOADING Redis is loading the dataset in memory'),
  ping(B, 'NOAUTH Authentication required.'),
  `\n$ redis-cli -u redis://${B} ping\nPONG`,
])('a later answer outranks a refused connection (%#)', async (later) => {
  expect((await said(withFlag('fail', 1) + ping(B, REFUSED) + later)).join(' ')).not.toContain(
    'Nothing listens',
  );
});

test('a PING under another name is not taken for a second outage', async () => {
  expect(await said(withFlag('fail', 1) + ping('redis-2:6379', REFUSED))).toEqual([
    expect.stringContaining('exactly that address'),
  ]);
});

test('a replica that timed out during its load is not called partitioned when it answers', async () => {
  const master =
    '1:M 02 Mar 2026 09:00:41.074 # Disconnecting timedout replica (streaming sync): 10.0.0.9:6379';
  const replica = [
    '2:S 02 Mar 2026 09:00:45.000 * MASTER <-> REPLICA sync: Finished with success',
    '2:S 02 Mar 2026 09:00:45.001 # Connection with master lost.',
  ].join('\n');
  const answer = ping('10.0.0.9:6379', 'PONG');

  expect((await said(master + answer)).join(' ')).toContain('Repair the network');
  const texts = (await said(`${master}\n${replica}${answer}`)).join(' ');
  expect(texts).toContain('as soon as it had loaded');
  expect(texts).not.toContain('Repair the network');
});
