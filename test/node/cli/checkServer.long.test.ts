/** Tests `check` against mock servers on loopback. `test/conformance` has the real ones. */
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readServers } from '../../../src/node/cli/check/readServers.ts';
import { runCheck } from '../../../src/node/cli/check/runCheck.ts';
import { parseAddress } from '../../../src/node/cli/check/ServerAddress.ts';
import { Sources } from '../../../src/analysis/twin/check/Sources.ts';
import { problemsOf } from '../../../src/analysis/twin/texts/problemsOf.ts';

type Answer = (line: string, socket: Socket) => string | undefined;

async function mockServer(answer: Answer): Promise<{ port: number; received: string[] }> {
  const received: string[] = [];
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.on('data', (data) => {
      const words = String(data).split('\r\n');
      const line = words.filter((_, at) => at > 0 && at % 2 === 0).join(' ');
      received.push(line);
      socket.write(answer(line, socket) ?? '');
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  return { port: (server.address() as AddressInfo).port, received };
}

const bulk = (text: string) => `$${text.length}\r\n${text}\r\n`;

function managed(replicaPort: number): Answer {
  const info = `redis_version:7.0.15\r\nredis_mode:standalone\r\nrole:master\r\nconnected_slaves:1\r\nslave0:ip=127.0.0.1,port=${replicaPort},state=online,offset=1,lag=0\r\n`;
  return (line) => {
    if (/^auth/i.test(line)) return '+OK\r\n';
    return /^info/i.test(line) ? bulk(info) : '-ERR unknown command\r\n';
  };
}

test.each([
  ['redis://cache', { host: 'cache', port: 6379, isTls: false, user: '', password: 'fallback' }],
  ['rediss://app:p%40ss@[::1]:7000/2', { host: '::1', isTls: true, user: 'app', password: 'p@ss' }],
  ['valkey://:a@b/c#d%@10.0.0.1:1', { host: '10.0.0.1', port: 1, password: 'a@b/c#d%' }],
  ['redis://secret@cache', { user: '', password: 'secret' }],
  ['redis://app:@cache', { user: 'app', password: 'fallback' }],
  ['redis://:a?b=c@cache', { host: 'cache', password: 'a?b=c' }],
  ['rediss://cache/0?ssl_cert_reqs=required&socket_timeout=1', { host: 'cache', isTls: true }],
  ['redis://cache?username=app&password=a@b', { host: 'cache', user: 'app', password: 'a@b' }],
])('%s is parsed', (text, address) => {
  expect(parseAddress(text, 'fallback')).toMatchObject(address);
});

test('a query parameter that would change the connection is refused by name', () => {
  expect(() => parseAddress('redis://:hunter2@cache?ssl=true')).toThrow('not supported: ssl.');
});

test('each product’s variable comes first for its own addresses', () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const passwords = () => ['redis://a', 'valkey://a'].map((one) => parseAddress(one).password);

  vi.stubEnv('REDISCLI_AUTH', '').stubEnv('VALKEYCLI_AUTH', 'v');
  expect(passwords()).toEqual(['v', 'v']);
  vi.stubEnv('REDISCLI_AUTH', 'r');
  expect(passwords()).toEqual(['r', 'v']);
});

test('a TLS flag with an address without TLS is refused before the password is sent', async () => {
  const { port, received } = await mockServer(() => '+OK\r\n');

  const checked = runCheck([`redis://:hunter2@127.0.0.1:${port}`], { insecure: true });

  await expect(checked).rejects.toThrow('--insecure applies only to TLS');
  expect(received).toEqual([]);
});

test('refused commands become assumptions, and other nodes are contacted only on request', async () => {
  const replica = await mockServer(() => '-NOAUTH Authentication required.\r\n');
  const master = await mockServer(managed(replica.port));
  vi.stubEnv('REDISCLI_AUTH', 'hunter2');
  onTestFinished(() => void vi.unstubAllEnvs());
  const address = `redis://127.0.0.1:${master.port}`;

  const report = await runCheck([address], {});

  expect(master.received.map((line) => line.toUpperCase())).toEqual([
    'AUTH HUNTER2',
    'INFO',
    'CONFIG GET *',
    'PUBSUB NUMSUB __SENTINEL__:HELLO',
  ]);
  expect(replica.received).toEqual([]);
  expect(report.assumptions.join()).toMatch(/CONFIG GET was refused.*PUBSUB NUMSUB was refused/);
  expect(JSON.stringify(report)).not.toContain('hunter2');

  const { findings, isComplete } = await runCheck([address], { discover: true });

  const unread = findings.find(({ id }) => id === 'unknown-nodes/discovered');
  expect(unread?.detail).toContain(`127.0.0.1:${replica.port} cannot be read`);
  expect(isComplete).toBe(false);
});

test('a node that has reached maxclients is an error, and its own address is refused @costly', async () => {
  const full = createServer((socket) => {
    socket.on('error', () => {}).end('-ERR max number of clients reached\r\n');
    socket.resume();
  });
  await new Promise<void>((resolve) => full.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void full.close());
  const { port } = full.address() as AddressInfo;
  const master = await mockServer(managed(port));

  const { findings } = await runCheck([`redis://127.0.0.1:${master.port}`], { discover: true });

  expect(findings.map(({ severity, id }) => `${severity} ${id}`)).toEqual(
    expect.arrayContaining([
      `error info-client-limit/127.0.0.1:${port}`,
      'warning unknown-nodes/discovered',
    ]),
  );
  await expect(runCheck([`redis://127.0.0.1:${port}`], {})).rejects.toThrow('maxclients');
});

const UNKNOWN = '-ERR unknown command\r\n';
const DENIED = '-NOPERM this user has no permissions\r\n';

test.each([
  [1, UNKNOWN, UNKNOWN, 'CONFIG'],
  [1, DENIED, `*6\r\n$-1\r\n${'*0\r\n'.repeat(5)}`, 'SLAVEOF'],
  [1, DENIED, DENIED, undefined],
  [0, UNKNOWN, UNKNOWN, undefined],
])(
  'with %i Sentinels, the replies %j and %j show the renamed command %s @costly',
  async (...row) => {
    const [sentinels, config, command, renamed] = row;
    const replies: Record<string, string> = {
      INFO: bulk('redis_version:7.0.15\r\nredis_mode:standalone\r\nrole:master\r\n'),
      CONFIG: config,
      COMMAND: command,
      PUBSUB: `*2\r\n${bulk('__sentinel__:hello')}:${sentinels}\r\n`,
    };
    const { port } = await mockServer((line) => replies[line.split(' ')[0]!.toUpperCase()]);

    const { findings } = await runCheck([`redis://127.0.0.1:${port}`], {});

    const found = findings.find(({ id }) => id === 'unknown-renamed/commands');
    expect(found && /: (\w+)\.$/.exec(found.title)?.[1]).toBe(renamed);
  },
);

test.each<[string, Answer, string]>([
  ['is silent', () => undefined, 'did not answer within 0.1 s'],
  ['hangs up', (_, socket) => void socket.destroy(), 'closed the connection'],
  ['speaks HTTP', () => 'HTTP/1.1 400 Bad Request\r\n\r\n', 'not a Redis or Valkey server'],
  ['rejects the password', () => '-WRONGPASS invalid password\r\n', 'WRONGPASS'],
  ['repeats the password', (line) => `-ERR bad ${line}\r\n`, '***'],
  ['answers OK to everything', () => '+OK\r\n', 'not a Redis or Valkey server'],
])('a server that %s is refused with the reason', async (name, answer, reason) => {
  const { port } = await mockServer(answer);
  const options = name === 'is silent' ? { timeout: 0.1 } : {};

  const error = await runCheck([`redis://:hunter2@127.0.0.1:${port}`], options).catch(String);

  expect(error).toContain(reason);
  expect(error).not.toContain('hunter2');
});

const list = (...words: readonly string[]): string =>
  `*${words.length}\r\n${words.map(bulk).join('')}`;

/** Reads a server and the nodes that it lists, without a simulation. */
async function problemsAt(address: string): Promise<readonly string[]> {
  const sources = new Sources();
  const settings = { timeoutMs: 5_000, tls: {}, discovers: true, onProgress: () => {} };
  await readServers([parseAddress(address)], settings, sources);
  return problemsOf(sources.gathered).map(({ code, subject }) => `${code} ${subject}`);
}

test('a cluster node that refuses CLUSTER NODES while it loads is still checked', async () => {
  const info = 'redis_version:7.0.15\r\nloading:1\r\nrole:master\r\ncluster_enabled:1\r\n';
  const { port } = await mockServer((line) => {
    if (/^config/i.test(line))
      return list(
        'cluster-enabled',
        'yes',
        'replica-priority',
        '0',
        'cluster-node-timeout',
        '1000',
      );
    return /^info/i.test(line) ? bulk(info) : '-LOADING Redis is loading the dataset in memory\r\n';
  });

  expect(await problemsAt(`redis://127.0.0.1:${port}`)).toEqual(
    expect.arrayContaining([`infoLoading 127.0.0.1:${port}`, `ignoredPriority 127.0.0.1:${port}`]),
  );
});

test('a discovered replica that rejects the login of its master is named', async () => {
  const replica = await mockServer(() => '-WRONGPASS invalid username-password pair\r\n');
  const master = await mockServer((line, socket) =>
    /^pubsub/i.test(line)
      ? `*2\r\n${bulk('__sentinel__:hello')}:3\r\n`
      : managed(replica.port)(line, socket),
  );

  expect(await problemsAt(`redis://:hunter2@127.0.0.1:${master.port}`)).toContain(
    `replicaPassword 127.0.0.1:${replica.port}`,
  );
});
