/** A twin starts in the state that the files and replies show, and each problem is stated once. */
import { describe, expect, test } from 'vitest';
import { problemsOf } from '../../../../src/analysis/twin/texts/problemsOf.ts';
import { unsyncedProcesses } from '../../../../src/analysis/twin/plan/linkFaults.ts';
import { twinOf } from '../../../../src/analysis/twin/plan/twinOf.ts';
import { clusterNodesText } from '../../../../tools/benchmarks/clusterNodesText.ts';
import { gatherTexts } from '../../../support/gatherTexts.ts';

async function read(texts: Readonly<Record<string, string>>) {
  const gathered = await gatherTexts(texts);
  const twin = twinOf(gathered);
  const { hosts = [], processes = [], config = {} } = twin?.setup ?? {};
  return {
    all: JSON.stringify([problemsOf(gathered), twin?.assumptions]),
    problems: problemsOf(gathered).map(
      ({ severity, code, subject = '-', line = '-' }) => `${severity} ${code} ${subject} ${line}`,
    ),
    addresses: processes.map(({ host, port }) => `${hosts[host]?.ip}:${port}`),
    names: processes.map(({ name }) => name),
    valuesOf: (name: string) => processes.map((one) => one.config?.[name] ?? config[name]),
    unsynced: twin && unsyncedProcesses(twin.setup).map((node) => processes[node]?.name),
    commands: twin?.inputs.flatMap(({ input }) =>
      input.type === 'console.command' ? [`${input.node} ${input.argv.slice(1, 4).join(' ')}`] : [],
    ),
  };
}

const NODES = clusterNodesText(3, (node) => `10.0.0.${node + 1}`);
const LINES = NODES.trim().split('\n');
const [A = '', B = ''] = LINES.map((line) => line.slice(0, 40));
/** The reply of one node, with its open slots. */
const seenBy = (node: number, marks = '') =>
  LINES.map((line) => line.replace('myself,', ''))
    .map((line, at) =>
      at === node ? `${line.replace(/ (master|slave)/, ' myself,$1')} ${marks}` : line,
    )
    .join('\n');

describe('an open slot', () => {
  const BOTH = ['0 SETSLOT 3300 MIGRATING', '1 SETSLOT 3300 IMPORTING'];
  const [source, target] = [seenBy(0, `[3300->-${B}]`), seenBy(1, `[3300-<-${A}]`)];
  const checked = `M: ${A} 10.0.0.1:7000\n slots:[0-9000] (9001 slots) master\nM: ${B} 10.0.0.2:7001\n slots:[9001-16383] (7383 slots) master
[WARNING] Node 10.0.0.1:7000 has slots in migrating state 3300.\n[WARNING] Node 10.0.0.2:7001 has slots in importing state 3300.`;

  test.each([
    ['both nodes', { a: source, b: target, c: seenBy(2) }, 2],
    ['both nodes in one text', { a: `${source}\n${target}` }, 8],
    ['the source alone', { a: source }, 1],
    ['the target alone', { b: target }, 2],
    ['redis-cli --cluster check', { checked }, 6],
  ])('that is reported by %s has both marks and one finding', async (_, texts, line) => {
    expect(await read(texts)).toMatchObject({
      commands: BOTH,
      problems: [`error infoOpenSlot 3300 ${line}`],
    });
  });

  test('gets no mark that its node has denied, and is closed by a later reply', async () => {
    expect((await read({ a: source, b: seenBy(1) })).commands).toEqual(BOTH.slice(0, 1));
    expect(await read({ a: source, later: seenBy(0) })).toMatchObject({
      commands: [],
      problems: [],
    });
  });
});

test('a node without an address is named by its ID', async () => {
  const nodes = NODES.replace('10.0.0.4:7003@17003 slave', ':0@0 slave,noaddr');

  expect((await read({ nodes })).problems).toEqual([
    `warning infoNoAddress ${LINES[3]?.slice(0, 8)} 4`,
  ]);
});

describe('a node whose master the other nodes have not learned yet', () => {
  const WHOLE = ['A', 'B', 'C', 'A/1', 'B/1', 'C/1'];
  const APART = ['A', 'B', 'C', 'D', 'B/1', 'C/1'];

  test.each(['slave -', 'master -', `slave ${B}`])(
    'follows the master in its own line, although the list says "%s"',
    async (role) => {
      const list = NODES.replace(`slave ${A}`, role);
      const problems = role === 'slave -' ? [] : ['warning infoOlderList 10.0.0.4:7003 4'];

      expect(await read({ own: seenBy(3), list })).toMatchObject({ names: WHOLE, problems });
    },
  );

  test('is no replica if it says that it is an empty master', async () => {
    const own = seenBy(3).replace(`slave ${A}`, 'master -');

    expect((await read({ own, list: NODES })).names).toEqual(APART);
  });

  test.each(['-', 'f'.repeat(40)])('is reported if its master is only given as %s', async (id) => {
    expect(await read({ list: NODES.replace(`slave ${A}`, `slave ${id}`) })).toMatchObject({
      names: APART,
      problems: ['warning infoUnknownMaster 10.0.0.4:7003 4'],
    });
  });
});

describe('a replica that is not in sync', () => {
  const master = (state: string) =>
    `role:master\nconnected_slaves:2\nslave0:ip=10.0.0.2,port=6379,state=${state},lag=0\nslave1:ip=10.0.0.3,port=6379,state=wait_bgsave,lag=0`;
  const replica = 'role:slave\nmaster_host:10.0.0.1\nmaster_port:6379\nmaster_link_status:down';
  const record = (fields: string) => fields.split(' ').join('\n');
  const sentinel = record(
    'name 10.0.0.3:6379 ip 10.0.0.3 port 6379 flags slave master-link-status err master-host 10.0.0.1 master-port 6379',
  );

  test('gives one finding, however many servers report it', async () => {
    const texts = { '10.0.0.1:6379': master('online'), '10.0.0.3:6379': replica, sentinel };

    expect(await read(texts)).toMatchObject({
      problems: ['error infoReplicaNever 10.0.0.3:6379 4'],
      unsynced: [expect.stringMatching(/^A\//)],
    });
  });

  test('is an error in its master’s INFO only if no other replica is in sync', async () => {
    expect((await read({ info: master('online') })).problems).toEqual([
      'warning infoSyncing 10.0.0.3:6379 4',
    ]);
    expect((await read({ info: master('send_bulk') })).problems).toEqual([
      'error infoSyncing 10.0.0.2:6379 3',
      'error infoSyncing 10.0.0.3:6379 4',
    ]);
  });

  test('is found if its master does not list it', async () => {
    const texts = { '10.0.0.1:7000': 'role:master\nconnected_slaves:0', nodes: NODES };

    expect(await read(texts)).toMatchObject({
      problems: ['error infoUnlisted 10.0.0.4:7003 -'],
      unsynced: ['A/1'],
    });
  });

  test('keeps its data if its master is down', async () => {
    const masters = record('name cache ip 10.0.0.1 port 6379 flags s_down,master quorum 2');

    expect((await read({ masters, sentinel })).unsynced).toEqual([]);
  });
});

describe('separate configuration files', () => {
  test.each([
    ['bind 10.0.0.5', '10.0.0.5 6379', 'bind 10.0.0.5 127.0.0.1 -::1', '10.0.0.5'],
    ['bind 10.0.0.5', '10.0.0.5 6379', 'bind 0.0.0.0\nreplica-announce-ip 10.0.0.5', '10.0.0.5'],
    ['bind 10.0.0.5\nport 6379', 'cache 6379', 'bind 10.0.0.5', '10.0.0.5'],
    ['bind 10.0.0.5 127.0.0.1', '127.0.0.1 6379', 'bind 10.0.0.5', '127.0.0.1'],
  ])(
    'put a master with %j and a replica of %s with %j on one machine',
    async (own, of, bind, ip) => {
      const { addresses, valuesOf } = await read({
        replica: `${bind}\nport 6380\nreplicaof ${of}\nhz 20`,
        master: `${own}\nmin-replicas-to-write 1\nhz 30`,
      });

      expect(addresses).toEqual([`${ip}:6379`, `${ip}:6380`]);
      expect(valuesOf('min-replicas-to-write')).toEqual(['1', undefined]);
      expect(valuesOf('hz')).toEqual(['30', '20']);
    },
  );

  test('give each node of a cluster its own settings', async () => {
    const { valuesOf } = await read({
      b: 'port 7001\nmin-replicas-to-write 1',
      '10.0.0.1:7000': 'min-replicas-to-write 0',
      nodes: NODES,
    });

    expect(valuesOf('min-replicas-to-write').join('')).toBe('010000');
  });

  test('place the nodes of a cluster on the machines that they bind', async () => {
    const files = [1, 2, 3, 4, 5, 6].map((at) => [
      `${at}.conf`,
      `cluster-enabled yes\nbind 10.0.0.${at > 3 ? 2 : 1}\nport 700${at}`,
    ]);

    const { addresses } = await read(Object.fromEntries(files));

    expect(addresses.map((one) => one.split(':')[0]?.at(-1)).join('')).toBe('121212');
  });
});

describe('a line that stops a real server', () => {
  test.each([
    ['requirpass hunter-2', 'error confUnknown requirpass 2'],
    ['cluster-enable yes', 'error confUnknown cluster-enable 2'],
    ['requirepass hunter-2 again', 'error confRefusedSecret requirepass 2'],
    ['requirepass hunter-2 # note\nrequirepass other', 'error confRefusedSecret requirepass 2'],
    ['masterauth "hunter-2', 'error confRefusedSecret masterauth 2'],
    ['requirepass=hunter-2', 'error confUnknownLine - 2'],
    ['hunter-2', 'error confUnknownLine - 2'],
    ['logfile a b', 'error confRefused logfile 2'],
    ['loadmodule a.so\nsome-option 1', 'warning confUnknown some-option 3'],
  ])('is reported without its value: %j', async (line, problem) => {
    const { problems, all } = await read({ conf: `port 6379\n${line}` });

    expect(problems).toEqual([problem]);
    expect(all).not.toContain('hunter');
  });

  test.each([
    'port 6379\nrequirepass "two words"\nsave 60 1\nbind a b\naclfile users.acl',
    'port 6379\nsearch-timeout 1\nmodule.option 1\nlua-replicate-commands yes',
    '1) "maxmemory"\n2) "0"\n3) "vendor-option"\n4) "1"',
  ])('is not found in %j', async (conf) => {
    expect((await read({ conf })).problems).toEqual([]);
  });
});

test('a cause in a log is found between the colour codes of grep, and has its line', async () => {
  const log =
    '\n1:M 03 Mar 2026 09:00:40.100 # Client flags=S closed for overcoming of output \u001B[01;31m\u001B[Kbuffer\u001B[m\u001B[K limits.';

  expect((await read({ log })).problems).toEqual(['error logReplicaBuffer - 2']);
});

test.each([
  '$ grep -n "^[a-z]" redis.conf\n12:port 7000\n80:hz 20\n',
  '80:hz 20',
  '/etc/redis.conf:12:port 7000\n--\n/etc/redis.conf-79-# comment\n/etc/redis.conf:80:hz 20',
  'Name:  cache\nLabels:  <none>\n\nData\n====\nredis.conf:\n----\nhz 20\n\nping.sh:\n----\necho ok\n\nBinaryData\n====\n\nEvents:  <none>',
])('a configuration is read from %j', async (text) => {
  const { valuesOf, problems } = await read({ text });

  expect([valuesOf('hz')[0], problems]).toEqual(['20', []]);
});

test('a described ConfigMap may hold a sentinel.conf and a redis.conf', async () => {
  const text =
    'Data\n====\nsentinel.conf:\n----\nsentinel monitor a 10.0.0.1 6379 2\n\nredis.conf:\n----\nhz 20\nhz-max 1\n';

  const { addresses, valuesOf, problems } = await read({ text });

  expect([addresses.length, valuesOf('hz')[0]]).toEqual([6, '20']);
  expect(problems).toEqual(['warning confUnknown hz-max 10']);
});
