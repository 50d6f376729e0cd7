/** One observation does not decide the cause or the advice if another text contradicts it. */
import { describe, expect, test } from 'vitest';
import { problemsOf } from '../../../../../src/analysis/twin/texts/problemsOf.ts';
import { clusterNodesText } from '../../../../../tools/benchmarks/clusterNodesText.ts';
import { checkText } from '../../../../support/checkGiven.ts';
import { gatherTexts } from '../../../../support/gatherTexts.ts';

const MASTER = '10.0.0.8:6379';
const REPLICA = '10.0.0.9:6379';
const OF_MASTER = 'master shop 10.0.0.8 6379';
const OF_REPLICA = `slave ${REPLICA} 10.0.0.9 6379 @ shop 10.0.0.8 6379`;
const REFUSED = 'Could not connect to Redis at ADDRESS: Connection refused';
const NO_ROUTE = 'Could not connect to Redis at ADDRESS: No route to host';
const NOAUTH = '(error) NOAUTH Authentication required.';

function log(...lines: readonly string[]): string {
  return lines.map((line) => `700:X 02 Mar 2026 09:${line.replace(' ', ' # ')}`).join('\n');
}

function typed(address: string, command: string, output: string): string {
  const [host, port] = address.split(':');
  return `$ redis-cli -h ${host} -p ${port} ${command}\n${output.replace('ADDRESS', address)}`;
}

function ping(address: string, output: string): string {
  return typed(address, 'PING', output);
}

const STARTED = log(`00:01.100 +monitor ${OF_MASTER} quorum 2`, `00:01.110 +slave ${OF_REPLICA}`);
const NEVER_REACHED = `${STARTED}\n${log(`00:06.150 +sdown ${OF_REPLICA}`)}`;
const DOWN_LATER = `${STARTED}\n${log(`12:40.500 +sdown ${OF_REPLICA}`)}`;
const MASTER_DOWN = log(
  `20:00.000 +sdown ${OF_MASTER}`,
  `20:00.100 +odown ${OF_MASTER} #quorum 2/2`,
);
const ABORTED = log(`20:00.300 -failover-abort-no-good-slave ${OF_MASTER}`);

function masterInfo(lag: number | null): string {
  const listed =
    lag === null ? [] : [`slave0:ip=10.0.0.9,port=6379,state=online,offset=9,lag=${lag}`];
  const lines = ['role:master', `connected_slaves:${listed.length}`, ...listed];
  return typed(MASTER, 'INFO replication', lines.join('\n'));
}

function sentinelReplicas(flags: string, priority: number, link = 'err'): string {
  const fields = `name ${REPLICA} ip 10.0.0.9 port 6379 runid ${'a'.repeat(40)} flags ${flags} master-link-status ${link} master-host 10.0.0.8 master-port 6379 slave-priority ${priority}`;
  const lines = fields
    .split(' ')
    .map((word, at) => `${at === 0 ? '1)' : '  '} ${String(at + 1).padStart(2)}) "${word}"`);
  return typed('10.0.0.5:26379', 'SENTINEL REPLICAS shop', lines.join('\n'));
}

async function paramsOf(code: string, ...texts: readonly string[]) {
  const problems = problemsOf(await gatherTexts({ text: texts.join('\n\n') }));
  return problems.find((one) => one.code === code)?.params;
}

describe('a replica that a Sentinel has marked as down', () => {
  const rejected = `Please input password: ***\nAUTH failed: WRONGPASS invalid username-password pair\n${NOAUTH}`;

  test.each([
    ['nodeStopped', [DOWN_LATER, ping(REPLICA, REFUSED)]],
    ['nodeStopped', [DOWN_LATER, masterInfo(8), ping(REPLICA, REFUSED)]],
    ['nodeStopped', [NEVER_REACHED, masterInfo(null), ping(REPLICA, REFUSED)]],
    ['nodeStopped', [NEVER_REACHED, sentinelReplicas('s_down,slave', 100), ping(REPLICA, REFUSED)]],
    ['nodeNeverReached', [NEVER_REACHED, ping(REPLICA, REFUSED)]],
    ['nodeNeverReached', [NEVER_REACHED, ping(REPLICA, NO_ROUTE)]],
    ['nodeWrongAddress', [DOWN_LATER, masterInfo(0), ping(REPLICA, NO_ROUTE)]],
    ['nodeRunning', [NEVER_REACHED, ping(REPLICA, 'PONG')]],
    ['nodePasswordOrNetwork', [NEVER_REACHED, ping(REPLICA, NOAUTH)]],
    ['nodePassword', [NEVER_REACHED, typed(REPLICA, '--askpass PING', rejected)]],
    [
      'nodeConflict',
      [DOWN_LATER, masterInfo(0), sentinelReplicas('s_down,slave', 100), ping(REPLICA, REFUSED)],
    ],
  ])('is explained by %s (%#)', async (words, texts) => {
    expect(await paramsOf('logReplicasDown', ...texts)).toMatchObject({ words, nodes: REPLICA });
  });

  test('is not taken for a new one when a failover lists it again', async () => {
    const relisted = log(
      '00:01.100 +switch-master shop 10.0.0.9 6379 10.0.0.8 6379',
      `00:01.100 +slave ${OF_REPLICA}`,
      `00:06.150 +sdown ${OF_REPLICA}`,
    );
    const excerpt = relisted.replace(/.*\n/, '');

    for (const text of [relisted, excerpt])
      expect(await paramsOf('logReplicasDown', text, ping(REPLICA, REFUSED))).toMatchObject({
        words: 'nodeStopped',
      });
  });

  test('is not said to have stopped while its master lists it as connected', async () => {
    expect(await paramsOf('logReplicasDown', DOWN_LATER, masterInfo(0))).toMatchObject({
      causes: 'partition,password,wrongAddress',
    });
  });
});

describe('SENTINEL FAILOVER for a stopped master', () => {
  test.each([
    ['emptyCandidate', 'slave-priority 100 master-link-down-time -1000 slave-repl-offset 1'],
    ['emptyCandidate', 'slave-priority 10 master-link-down-time 5000 slave-repl-offset 0'],
    ['sentinel', 'slave-priority 0 master-link-down-time -1000 slave-repl-offset 1'],
    ['sentinel', 'slave-priority 10 master-link-down-time 5000 slave-repl-offset 900'],
  ])('is not advised if it could promote an empty replica: %s (%s)', async (promotion, state) => {
    const fields = `name 10.0.0.7:6379 ip 10.0.0.7 port 6379 runid ${'b'.repeat(40)} flags slave master-link-status err master-host 10.0.0.8 master-port 6379 ${state}`;
    const lines = fields
      .split(' ')
      .map((word, at) => `${at === 0 ? '2)' : '  '} ${String(at + 1).padStart(2)}) "${word}"`);
    const replicas = [sentinelReplicas('slave', 100), ...lines].join('\n');

    expect(
      await paramsOf('logMasterDown', STARTED, MASTER_DOWN, replicas, ping(MASTER, REFUSED)),
    ).toMatchObject({ promotion });
  });

  test.each([
    ['sentinel', [STARTED, MASTER_DOWN]],
    ['sentinel', [STARTED, MASTER_DOWN, ABORTED, sentinelReplicas('slave', 100, 'ok')]],
    ['noCandidate', [STARTED, MASTER_DOWN, ABORTED]],
    ['noCandidate', [DOWN_LATER, MASTER_DOWN]],
    ['noCandidate', [STARTED, MASTER_DOWN, sentinelReplicas('slave', 0)]],
    ['noCandidate', [STARTED, MASTER_DOWN, ping(REPLICA, NO_ROUTE)]],
  ])('needs a replica that can be promoted: %s (%#)', async (promotion, texts) => {
    expect(await paramsOf('logMasterDown', ...texts, ping(MASTER, REFUSED))).toMatchObject({
      promotion,
    });
  });
});

test.each([
  [undefined, [STARTED, MASTER_DOWN, ABORTED]],
  ['candidate_unreachable', [DOWN_LATER, MASTER_DOWN, ABORTED]],
  ['candidate_priority', [STARTED, MASTER_DOWN, ABORTED, sentinelReplicas('slave', 0)]],
  ['candidate_outdated', [STARTED, MASTER_DOWN, ABORTED, sentinelReplicas('slave', 100)]],
])('an aborted failover gets only the repair that the facts show: %s', async (fix, texts) => {
  const params = await paramsOf('abortNoGoodReplica', ...texts);

  expect(params?.['name']).toBe('shop');
  expect(params?.['fix']).toBe(fix);
});

test('a stopped master is not started as a master once a replica has been promoted by hand', async () => {
  const promoted = typed(REPLICA, 'INFO replication', 'role:master\nconnected_slaves:0');
  const texts = [STARTED, MASTER_DOWN, promoted, ping(MASTER, REFUSED)];

  expect(await paramsOf('logMasterDown', ...texts)).toMatchObject({
    promotion: 'otherMaster',
    successor: '10.0.0.9 6379',
  });
});

test('a master that may listen only on loopback is not said to have stopped', async () => {
  const texts = [STARTED, MASTER_DOWN, 'port 6379\nbind 127.0.0.1 -::1', ping(MASTER, REFUSED)];

  expect(await paramsOf('logMasterDown', ...texts)).toMatchObject({ words: 'nodeLoopbackOnly' });
});

test('a replica that answers at an address that its Sentinel does not know explains an excerpt', async () => {
  const excerpt = NEVER_REACHED.replace(/.*\n/, '');
  const info = 'role:slave\nmaster_host:10.0.0.8\nmaster_port:6379\nmaster_link_status:up';
  const texts = [excerpt, typed('10.0.0.7:6379', 'INFO replication', info), ping(REPLICA, REFUSED)];

  expect(await paramsOf('logReplicasDown', ...texts)).toMatchObject({ words: 'nodeNeverReached' });
});

test('a repeated excerpt does not bring back a failure that the log shows to be over', async () => {
  const recovered = `${MASTER_DOWN}\n${log(`25:00.000 -sdown ${OF_MASTER}`)}`;

  expect(
    await paramsOf('logMasterDown', recovered, 'Here it is again:', MASTER_DOWN),
  ).toBeUndefined();
});

test('the list of a node that has not joined does not replace the cluster’s', async () => {
  const list = typed(
    '10.0.0.1:6379',
    'CLUSTER NODES',
    clusterNodesText(3, (at) => `10.0.0.${at + 1}`),
  );
  const lone = `${'f'.repeat(40)} :6379@16379 myself,master - 0 0 0 connected`;

  const { nodes } = await gatherTexts({
    text: `${list}\n${typed('10.0.0.9:6379', 'CLUSTER NODES', lone)}`,
  });

  expect(nodes).toHaveLength(6);
});

test('a Sentinel’s command is never addressed to a data server', async () => {
  const findings = (await checkText([masterInfo(0), DOWN_LATER].join('\n\n'))).findings ?? [];
  const commands = findings.flatMap(({ fix }) => fix.match(/-h \S+ -p \S+ SENTINEL/g) ?? []);

  expect(new Set(commands)).toEqual(new Set(['-h HOST -p PORT SENTINEL']));
});

describe('a cluster node that does not answer at the address that it lists for itself', () => {
  const list = clusterNodesText(3, (node) => `10.0.0.${node + 1}`).trim();
  const own = /(\S+)@\S+ myself/.exec(list)?.[1] ?? '';

  test.each([
    ['nodeOwnAddress', `$ redis-cli CLUSTER NODES\n${list}`],
    ['nodeUnreachable', typed(own, 'CLUSTER NODES', list)],
    ['nodeUnreachable', `${list}\nvars currentEpoch 3 lastVoteEpoch 0`],
  ])('is explained by %s (%#)', async (words, text) => {
    expect(await paramsOf('replyNoAnswer', text, ping(own, NO_ROUTE))).toMatchObject({ words });
  });
});

test('a cluster’s replica that refuses connections is not named for the promotion', async () => {
  const lines = clusterNodesText(3, (node) => `10.0.0.${node + 1}`).split('\n');
  const failed = lines[1] ?? '';
  const replica = lines.find((line) => line.includes(`slave ${failed.slice(0, 40)}`)) ?? '';
  const pings = [failed, replica].map((line) => ping(/\S+(?=@)/.exec(line)?.[0] ?? '', REFUSED));
  const list = lines.with(1, failed.replace(' master', ' master,fail')).join('\n');

  expect(await paramsOf('infoMasterFailing', list, ...pings)).toMatchObject({ promotion: 'alone' });
});

test('a question about a replica that no Sentinel has reached also asks for its master’s list', async () => {
  const asksOf = async (...texts: readonly string[]) =>
    (await paramsOf('logReplicasDown', ...texts))?.['asks'];
  const pingOnly = 'redis-cli -h 10.0.0.9 -p 6379 PING';

  expect(await asksOf(DOWN_LATER)).toBe(
    `${pingOnly} and redis-cli -h 10.0.0.8 -p 6379 INFO replication`,
  );
  expect(await asksOf(DOWN_LATER, masterInfo(0))).toBe(pingOnly);
});

test('a replica that its master may list under another address is not called disconnected', async () => {
  const own = typed(
    '192.168.1.9:6379',
    'INFO replication',
    'role:slave\nmaster_host:10.0.0.8\nmaster_port:6379\nmaster_link_status:up',
  );
  const wordsOf = async (output: string) =>
    (await paramsOf('infoUnlisted', own, masterInfo(0), ping(REPLICA, output)))?.['words'];

  expect(await wordsOf(NO_ROUTE)).toBe('nodeUnlisted');
  expect(await wordsOf('PONG')).toBeUndefined();
});
