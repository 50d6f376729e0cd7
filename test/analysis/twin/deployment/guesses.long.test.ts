/** What `check` says if the files leave open which machine an address means, or which files run together. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { exitCodeOf } from '../../../../src/node/cli/check/exitCodeOf.ts';
import { runCheck } from '../../../../src/node/cli/check/runCheck.ts';
import { folderOf } from '../../../support/folderOf.ts';

const image = 'redis:7.4.7';
const NO_FINDING = 'no finding';
const NFS = { volumes: { data: { name: 'nas', driver_opts: { type: 'nfs' } } } };
const NETWORK = { networks: { default: { name: 'shared', external: true } } };

function compose(services: object, more: object = {}): string {
  return stringify({ services, ...more });
}

function server(options = '', more: object = {}): object {
  return {
    image,
    command: `redis-server --appendonly yes ${options}`,
    ports: ['6379:6379'],
    ...more,
  };
}

function sentinel(master: string, ip = ''): object {
  const announced = ip && `sentinel announce-ip ${ip}\\n`;
  const conf = `sentinel resolve-hostnames yes\\nsentinel monitor m ${master} 6379 2\\nsentinel down-after-milliseconds m 2000\\n${announced}`;
  const command = ['sh', '-c', `printf '${conf}' > /tmp/s.conf; exec redis-sentinel /tmp/s.conf`];
  return { image, command, ...(ip && { ports: ['26379:26379'] }) };
}

/** @param announces whether the Sentinels state the addresses of their machines */
function threeMachines(
  announces: boolean,
  masterOptions = '',
  monitored = '10.0.0.1',
): Record<string, string> {
  const files = [1, 2, 3].map((at) => {
    const redis = server(at === 1 ? masterOptions : '--replicaof 10.0.0.1 6379');
    const watch = announces
      ? sentinel(monitored, `10.0.0.${at}`)
      : { ...sentinel(monitored), network_mode: 'host' };
    return [`vm${at}/compose.yml`, compose({ [`redis${at}`]: redis, watch })];
  });
  return Object.fromEntries(files);
}

async function check(files: Record<string, string>, named?: readonly string[]) {
  const folder = folderOf(files);
  const report = await runCheck(named?.map((name) => join(folder, name)) ?? [folder], {});
  const kindOf = ({ id }: { id: string }): string => id.split('/')[0]!;
  return {
    ...report,
    exitCode: exitCodeOf(report),
    errors: report.findings.filter(({ severity }) => severity === 'error').map(kindOf),
    kinds: report.findings.map(kindOf),
    sizes: report.deployments.map(({ nodes }) => nodes.length).toSorted((a, b) => a - b),
    find: (kind: string) => report.findings.find((one) => kindOf(one) === kind),
  };
}

test('a missing password is an error if the files state the address of the master’s machine', async () => {
  const { errors, deployment } = await check(threeMachines(true, '--requirepass secret1'));

  expect(errors).toContain('no-master-password');
  expect(deployment?.substitutions).toEqual([]);
});

test('otherwise it is a warning that names the guess, and the deployment does not pass', async () => {
  const report = await check(threeMachines(false, '--requirepass secret1'));

  expect(report).toMatchObject({ errors: [], untested: ['redis1'], exitCode: 1 });
  expect(report.find('no-master-password')).toMatchObject({
    title: expect.stringMatching(/^If the guess below is right: /),
    detail: expect.stringContaining(
      '10.0.0.1 is assumed to be the address of the machine on which redis1',
    ),
  });
  expect(report.verdict).not.toMatch(/resume/);
});

test('Sentinels that monitor the stated address of a replica get an error', async () => {
  expect((await check(threeMachines(true, '', '10.0.0.2'))).errors).toContain('monitors-replica');
});

test('check asks if the Sentinels and the replicas use different addresses for the only master', async () => {
  const report = await check(threeMachines(false, '', '10.0.0.2'));

  expect(report).toMatchObject({ errors: [], isComplete: false, exitCode: 0 });
  expect(report.find('unknown-machine')?.title).toMatch(/address 10\.0\.0\.2.*may mean redis2/);
});

test('check asks which of two masters an address means, and gives neither an error', async () => {
  const report = await check({
    'a/compose.yml': compose({ first: server() }),
    'b/compose.yml': compose({ second: server() }),
    'c/compose.yml': compose({ copy: server('--replicaof 10.0.0.1 6379') }),
  });

  expect(report).toMatchObject({ errors: [], sizes: [1, 2], isComplete: false, exitCode: 0 });
  expect(report.find('unknown-machine')?.title).toMatch(/mean first \(.*may mean second \(/);
});

test('two machines that replicate each other’s master are not their own masters', async () => {
  const machine = (name: string, other: number): string =>
    compose({
      [name]: server(`--replica-announce-ip 10.0.0.${3 - other}`),
      [`copy${other}`]: server(`--replicaof 10.0.0.${other} 6379`, { ports: ['6380:6379'] }),
    });

  const { deployments } = await check({
    'a/compose.yml': machine('left', 2),
    'b/compose.yml': machine('right', 1),
  });

  expect(deployments.map(({ nodes }) => nodes.map(({ label }) => label))).toEqual([
    ['left', 'copy1'],
    ['right', 'copy2'],
  ]);
});

test('the file of a replica’s machine alone has a master that the files do not deploy', async () => {
  const { kinds } = await check({ 'compose.yml': threeMachines(false)['vm2/compose.yml']! });

  expect(kinds).toContain('unknown-master');
  expect(kinds.filter((kind) => /own-replica|monitors-replica/.test(kind))).toEqual([]);
});

test('the named files of several machines are not merged', async () => {
  const files = Object.values(threeMachines(true)).map(
    (text, at) => [`node-${at}.yml`, text] as const,
  );

  const report = await check(
    Object.fromEntries(files),
    files.map(([name]) => name),
  );

  expect(report).toMatchObject({ errors: [], sizes: [6] });
});

test('Sentinels on several Docker hosts that announce no address are reported @costly', async () => {
  const files = Object.entries(threeMachines(true)).map(([name, text]) => [
    name,
    text.replace(/sentinel\s+announce-ip\s+[\d.]+/, ''),
  ]);

  expect((await check(Object.fromEntries(files))).kinds).toContain('unknown-announced');
});

test('projects with the same container name are separate, although they join one network @costly', async () => {
  const main = (options = '') => ({
    image,
    container_name: 'main',
    command: `redis-server ${options}`,
  });
  const nodes = ['b', 'c'].map((name) => [
    name,
    { image, command: 'redis-server --cluster-enabled yes' },
  ]);

  const report = await check({
    'compose.yml': compose({ main: main() }, NETWORK),
    'compose.ha.yml': compose(
      { main: main(), copy: server('--replicaof main 6379'), watch: sentinel('main') },
      NETWORK,
    ),
    'compose.shards.yml': compose(
      {
        main: main('--cluster-enabled yes'),
        ...Object.fromEntries(nodes),
        watch: sentinel('main'),
      },
      NETWORK,
    ),
  });

  expect(report.sizes).toEqual([1, 3, 3]);
  expect(report.kinds).not.toContain('unknown-master');
  expect(report.find('monitors-cluster-node')).toMatchObject({
    file: expect.stringMatching(/compose\.shards\.yml$/),
    title: expect.stringContaining('The Sentinel watch monitors main, which is a Cluster node'),
  });
});

test('a file that repeats every key of its services is an alternative', async () => {
  const report = await check({
    'compose.yml': compose({
      main: server(),
      copy: server('--replicaof main 6379', { ports: [] }),
    }),
    'compose.solo.yml': compose({ main: server('--requirepass secret1') }),
  });

  expect(report).toMatchObject({ sizes: [1, 2], isComplete: true });
});

test('Sentinels that use their machine’s address stay in a project that has the whole deployment', async () => {
  const project = (options: string): string =>
    compose({
      main: server(options),
      copy: server('--replicaof main 6379', { ports: [] }),
      watch: sentinel('10.0.0.1'),
    });

  const report = await check({
    'a/compose.yml': project(''),
    'b/compose.yml': project('--replica-announce-ip 10.0.0.1'),
  });

  expect(report.sizes).toEqual([3, 3]);
});

test('a name of another project’s container may be that of its machine, and gives no error about networks', async () => {
  const report = await check({
    'a/compose.yml': compose({ db1: server('', { networks: ['left'] }) }),
    'b/compose.yml': compose({ db2: server('--replicaof db1 6379', { networks: ['right'] }) }),
  });

  expect(report.errors).toEqual([]);
  expect(report.find('unknown-host')?.title).toContain('a container of another Compose project');
});

test('an error that exists only if a complete file is an override is a warning @costly', async () => {
  const files = {
    'compose.yml': compose({
      main: server(),
      copy: server('--replicaof main 6379', { ports: [] }),
    }),
    'compose.solo.yml': compose({ main: { image, command: 'redis-server --requirepass secret1' } }),
  };

  const found = await check(files);
  const named = await check(files, Object.keys(files));

  expect(found.errors).not.toContain('no-master-password');
  expect(found.find('no-master-password')?.detail).toContain(
    'compose.solo.yml defines main completely',
  );
  expect(named.errors).toContain('no-master-password');
});

test.each([
  [2, '', 'are assumed to form one cluster'],
  [3, '--cluster-announce-ip 10.0.0.#', 'are assumed to form one cluster'],
  [3, '', 'do not say whether their nodes form one cluster or several'],
])(
  'three files with %i cluster nodes and the options "%s" %s @costly',
  async (count, options, sentence) => {
    const files = [1, 2, 3].map((at) => {
      const nodes = [7000, 7001, 7002].slice(0, count).map((port) => {
        const command = `redis-server --cluster-enabled yes --port ${port} ${options.replace('#', `${at}`)}`;
        return [`n${at}-${port}`, { image, command, network_mode: 'host' }];
      });
      return [`vm${at}/redis/compose.yml`, compose(Object.fromEntries(nodes))];
    });

    const report = await check(Object.fromEntries(files));

    expect(report.sizes).toEqual([3 * count]);
    expect(report.deployment?.substitutions.join()).toContain(sentence);
  },
);

test.each<[string, object, object, string, string]>([
  ['./data', {}, {}, NO_FINDING, 'redis'],
  ['data', {}, {}, NO_FINDING, 'redis'],
  ['/srv/data', {}, {}, NO_FINDING, 'so that each has its own directory'],
  ['../data', { networks: { default: { name: 'shared' } } }, NETWORK, 'write the same files', ''],
  ['/srv/data', NETWORK, NETWORK, 'If the guess below is right', 'share a bridge network'],
  ['data', NFS, NFS, 'write the same files', ''],
])(
  'two projects that mount %s, with %j and %j',
  async (source, first, second, title, substitution) => {
    const volumes = [`${source}:/data`];
    const master = 'networks' in second ? 'redis' : '10.0.0.1';

    const report = await check({
      'a/compose.yml': compose({ redis: server('', { volumes }) }, first),
      'b/compose.yml': compose(
        { copy: server(`--replicaof ${master} 6379`, { volumes, ports: ['6380:6379'] }) },
        second,
      ),
    });

    expect(report.find('shared-volume')?.title ?? NO_FINDING).toContain(title);
    expect(report.deployment?.substitutions.join()).toContain(substitution);
  },
);

test.each([
  [['a', 'b'], NO_FINDING],
  [['a', 'a'], 'main and copy write the same files'],
  [[], 'If Swarm runs main and copy on one machine'],
])('the tasks of a stack on the machines %j that mount one volume: %s', async (machines, title) => {
  const placed = (at: number) => ({
    ports: [],
    volumes: ['data:/data'],
    deploy: {
      placement: {
        constraints: machines.slice(at, at + 1).map((one) => `node.hostname == ${one}`),
      },
    },
  });

  const report = await check({
    'stack.yml': compose({
      main: server('', placed(0)),
      copy: server('--replicaof main 6379', placed(1)),
    }),
  });

  expect(report.find('shared-volume')?.title ?? NO_FINDING).toContain(title);
});
