/**
 * Tests the package as `npm pack` creates it, installed in an empty folder. It must work without
 * any further build or download.
 */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { expect, test } from '@playwright/test';
import { freePorts, lineOf } from '../conformance/bridge/RunningBridge.ts';
import { runProgram } from '../conformance/bridge/runProgram.ts';
import { clusterNodesText } from '../../tools/benchmarks/clusterNodesText.ts';
import { cachedArchivePath } from '../published/cachedArchive.ts';
import { installCompat } from '../support/installCompat.ts';
import { findGo, findPython, hasJunit } from '../support/otherLanguages.ts';
import { linksIn } from '../support/tidy/markdown.ts';
import { addressOf } from '../../tools/build/site/addresses.ts';
import * as ui from './ui.ts';

const folder = mkdtempSync(join(tmpdir(), 'slotscope-'));
const installed = join(folder, 'node_modules/slotscope');
/** A sample user project, with the examples as its tests and this repository's client libraries. */
const project = join(folder, 'project');
const started: ChildProcess[] = [];
let archiveBytes = Infinity;

/** The examples wait for failovers in real time, so they take more than a minute on a slow machine. */
const PROGRAM_MS = 480_000;
test.describe.configure({ timeout: PROGRAM_MS + 10_000 });

/** On Windows `npm` is a batch file, which cannot be started without a shell. */
function npm(args: readonly string[]): Promise<unknown> {
  const cli = process.platform === 'win32' ? process.env['npm_execpath'] : undefined;
  const options = { timeoutMs: 300_000 };
  return cli
    ? runProgram(process.execPath, [cli, ...args], options)
    : runProgram('npm', args, options);
}

test.beforeAll(async () => {
  const cached = cachedArchivePath();
  if (existsSync(cached)) cpSync(cached, join(folder, 'slotscope.tgz'));
  else await npm(['pack', '--pack-destination', folder]);
  const [packed = ''] = readdirSync(folder);
  const args = ['install', '--offline', '--prefix', folder, join(folder, packed)];
  await npm(args);
  archiveBytes = statSync(join(folder, packed)).size;
  cpSync(join(installed, 'examples'), project, { recursive: true });
  mkdirSync(join(project, 'node_modules'));
  for (const name of ['ioredis', 'redis', 'vitest', '@types'])
    symlinkSync(resolve('node_modules', name), join(project, 'node_modules', name), 'junction');
  symlinkSync(installed, join(project, 'node_modules/slotscope'), 'junction');
});

test.afterAll(() => {
  for (const program of started) program.kill('SIGTERM');
  rmSync(folder, { recursive: true, force: true });
});

/** Runs the installed `slotscope` command until it prints a line that matches `line`. */
function slotscope(args: readonly string[], line: RegExp): Promise<string> {
  const program =
    process.platform === 'win32'
      ? spawn(process.execPath, [join(installed, 'bin/slotscope.mjs'), ...args], {
          cwd: folder,
        })
      : spawn(join(folder, 'node_modules/.bin/slotscope'), args, { cwd: folder });
  started.push(program);
  return lineOf(program, line);
}

test('its bridge names the command by which it is started', async () => {
  expect(await slotscope(['bridge', '--help'], /^npx slotscope bridge \[flags\]$/m)).not.toBe('');
});

test("it runs an application with the page's copy of QuickJS", async () => {
  const question = resolve('test/released/effdfecd8/try/application.question.json');
  const args = [join(installed, 'bin/slotscope.mjs'), 'try', question, '--seeds=1', '--json'];

  const { stdout } = await runProgram(process.execPath, args);

  expect(stdout).toContain('"violations"');
});

test('it checks a deployment, and the link opens the twin', async ({ page }) => {
  const port = await freePorts(1);
  const served = await slotscope(['--port', String(port)], /http:\S+/);
  const check = (input: string, ...flags: string[]) =>
    runProgram(process.execPath, [join(installed, 'bin/slotscope.mjs'), 'check', ...flags], {
      input,
    });
  const nodes = clusterNodesText(3, (node) => `10.0.0.${(node % 3) + 1}`);

  const { stdout, code } = await check(nodes, '-', '--json', '--page', served);

  expect(code).toBe(1);
  expect((await check('hello there', '-')).code).toBe(2);
  expect(await check('', `redis://127.0.0.1:${await freePorts(1)}`)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('the connection was refused'),
  });
  await page.goto((JSON.parse(stdout) as { link: string }).link);
  await expect(page.getByText(/ run on 10\.0\.0\.\d/).first()).toBeVisible();
});

test('its bridge serves the page of a live world', async ({ page }) => {
  const port = await freePorts(3);
  const flags = ['--masters', '1', '--replicas', '1', '--port', String(port)];
  const line = await slotscope(['bridge', ...flags, '--ui', String(port + 2)], /^ready .*$/m);
  await page.goto(/http:\S+/.exec(line)?.[0] ?? '');

  await expect(ui.nodeOf(page, 'A/1')).toBeAttached();
});

test('its check caches the compiled code, and gives the same report with it', () => {
  const temporary = mkdtempSync(join(folder, 'tmp-'));
  const file = join(folder, 'compose.yml');
  writeFileSync(file, 'services:\n  cache:\n    image: redis:7.0\n');
  const command = [join(installed, 'bin/slotscope.mjs'), 'check', file, '--fail-on', 'never'];
  const env = { ...process.env, TMPDIR: temporary, NODE_COMPILE_CACHE: undefined };
  const check = (): string => execFileSync(process.execPath, command, { encoding: 'utf8', env });

  const [first, cached] = [check(), check()];

  expect(first).toContain('no-failover/cache');
  expect(cached).toBe(first);
  expect(readdirSync(temporary, { recursive: true }).length).toBeGreaterThan(2);
});

// The limit exists to catch a large file that is packed by mistake, so never lower a picture's quality to meet it.
test('it is one package, whose compressed archive is below 15 MB', () => {
  const packages = readdirSync(join(folder, 'node_modules')).filter((name) => name[0] !== '.');
  expect(packages).toEqual(['slotscope']);
  expect(archiveBytes).toBeLessThan(15_000_000);
});

test('it contains the page as ordinary files, which another web server can serve', () => {
  const filesIn = (root: string): string[] =>
    readdirSync(join(root, 'dist'), { recursive: true, encoding: 'utf8' }).toSorted();

  expect(filesIn(installed)).toEqual(filesIn('.').filter((file) => !file.endsWith('.map')));
});

/** @returns the output of a program that exited with this code */
async function ended(
  exitCode: number,
  cwd: string,
  program: string,
  args: string[],
  env = {},
): Promise<string> {
  const options = { cwd, env: { ...env, NO_COLOR: '1', npm_config_offline: 'true' } };
  const { stdout, stderr, code } = await runProgram(program, args, {
    ...options,
    timeoutMs: PROGRAM_MS,
  });
  expect(code, `${stdout}${stderr}`).toBe(exitCode);
  return exitCode === 0 ? stdout : `${stdout}${stderr}`;
}

function passed(cwd: string, program: string, args: string[], env = {}): Promise<string> {
  return ended(0, cwd, program, args, env);
}

/** Writes a script into the sample project and runs it. */
function script(name: string, text: string): Promise<string> {
  writeFileSync(join(project, name), text);
  return passed(project, process.execPath, [name]);
}

test('its examples for vitest pass, and the faulty one fails as the manual shows', async () => {
  const vitest = [resolve('node_modules/vitest/vitest.mjs'), 'run', '--testTimeout=100000'];

  const [, table = 'no table'] =
    /```text\n([^]+?)\n\ncrash/.exec(readFileSync('docs/testing.md', 'utf8')) ?? [];

  const [good, bad] = await Promise.all([
    passed(project, process.execPath, [...vitest, '--dir=vitest']),
    ended(1, project, process.execPath, [...vitest, '--dir=faulty']),
  ]);

  expect(good).toContain('7 passed');
  expect(bad).toContain(table);
});

test('its examples for Jest and node:test pass without flags', async () => {
  test.slow(true, 'test/compat may have to be installed');
  writeFileSync(join(project, 'package.json'), '{ "name": "app" }');
  const jest = [join(installCompat(), 'jest/bin/jest.js'), '--json', 'jest/'];

  expect(JSON.parse(await passed(project, process.execPath, jest)).numPassedTests).toBe(3);
  for (const file of ['node-test/seeds.mjs', 'node-test/faults.mjs'])
    expect(await passed(project, process.execPath, [file])).toContain('pass 1');
});

test('publint and Are the Types Wrong find no problem', async () => {
  test.slow(true, 'test/compat may have to be installed');
  const packed = join(folder, readdirSync(folder).find((name) => name.endsWith('.tgz')) ?? '');
  const tool = (path: string, ...args: string[]) =>
    passed(folder, process.execPath, [join(installCompat(), path), ...args]);

  await tool('publint/src/cli.js', '--strict', packed);
  expect(await tool('@arethetypeswrong/cli/dist/index.js', packed)).toContain('No problems found');
});

test('no link in its documents is broken', () => {
  const files = readdirSync(installed, { recursive: true, encoding: 'utf8' });
  const broken = files
    // The guide also links to lessons and runs, which site.test.ts follows on its built pages.
    .filter((file) => file.endsWith('.md') && !file.includes('licenses'))
    .flatMap((file) =>
      linksIn(readFileSync(join(installed, file), 'utf8'))
        .map((link) => join(dirname(file), link.split('#')[0] ?? ''))
        // The package has no source code, and has the guide, the manual and the playground only in the built site.
        .map((target) => target.replaceAll('\\', '/'))
        .filter((target) => !target.startsWith('src/'))
        .map((target) =>
          /^(guide\/|docs\/.*\.md$)/.test(target) ? `dist/${addressOf(target)}` : target,
        )
        .map((target) => target.replace(/^docs(?=.pictures)/, 'dist/manual'))
        .map((target) => (target === 'index.html' ? 'dist/index.html' : target))
        .filter((target) => !existsSync(join(installed, target))),
    );

  // The README's animation is too large for the package.
  expect(broken.toSorted()).toEqual(['docs/slotscope-dark.gif', 'docs/slotscope.gif']);
});

test('its examples for pytest pass, and the faulty one fails for the true reasons', async () => {
  const python = findPython();
  test.skip(python === null, 'Requires the Debian packages python3-pytest and python3-redis');
  // npx looks for the command beside the nearest package.json or node_modules.
  const [good, bad] = await Promise.all([
    passed(folder, python ?? '', ['-m', 'pytest', 'project/pytest']),
    ended(1, folder, python ?? '', ['-m', 'pytest', '-rf', 'project/pytest/faulty_payment.py']),
  ]);

  expect(good).toMatch(/= 10 passed, 1 skipped, (?:\d x(?:passed|failed),? )+in/);
  expect([...bad.matchAll(/^FAILED .*\[(.+?)\]/gm)].map(([, name]) => name)).toEqual([
    'crash-with-lag',
    'partition',
    'lost-reply',
    'empty-restart',
    'sentinel-failover',
    'split-clients',
  ]);
  expect(bad).toContain('sent the same INCRBY "balance" on another connection');
  expect(bad).toContain('/#s2');
});

const NEEDS_JUNIT =
  'Requires the Debian packages default-jdk-headless, junit5 and libgoogle-gson-java';

test('one Compose file serves a JavaScript, a Python and a Java test', async () => {
  const python = findPython();
  test.skip(python === null, 'Requires the Debian packages python3-pytest and python3-redis');
  test.skip(!hasJunit(), NEEDS_JUNIT);
  const vitest = [resolve('node_modules/vitest/vitest.mjs'), 'run', 'vitest/compose.test.ts'];
  const pytest = ['-m', 'pytest', '-k', 'none or crash]', 'project/pytest/test_payment.py'];

  // The tests use the master name and the password of compose.yaml, which no default has.
  const [javascript, inPython, java] = await Promise.all([
    passed(project, process.execPath, vitest),
    passed(folder, python ?? '', pytest),
    passed(project, 'sh', ['junit/run.sh', 'PaymentTest', 'crash']),
  ]);

  expect(javascript).toContain('1 passed');
  expect(inPython).toContain('= 2 passed');
  expect(java).toMatch(/ none \[OK\]\n.* crash \[OK\]\n/);
});

test('its example for JUnit passes, and the faulty one fails', async () => {
  test.skip(!hasJunit(), NEEDS_JUNIT);

  const [good, bad] = await Promise.all([
    passed(project, 'sh', ['junit/run.sh']),
    ended(1, project, 'sh', ['junit/run.sh', 'FaultyPayment', 'crash,crash-with-lag,lost-reply']),
  ]);

  expect(good).toMatch(/ 10 tests started[^]* 0 tests failed/);
  expect(bad.match(/\S+(?= \[X\])/g)).toEqual(['crash-with-lag', 'lost-reply']);
  expect(bad).toMatch(/sent the same INCRBY "balance" on another connection[^]*\/#s2/);
});

test('only the library and the built page are exported', async () => {
  const text = `for (const path of ['dist/index.html', 'bin/run.mjs'])
    try { console.log(require.resolve('slotscope/' + path)); } catch ({ code }) { console.log(code); }`;

  expect(await script('exports.cjs', text)).toMatch(/index\.html\nERR_PACKAGE_PATH_NOT_EXPORTED/);
});

test('files start in a separate process, and only files load the readers', async () => {
  const text = `const { startFromFiles, startServer } = require('slotscope');
    const hasReaders = () => Object.keys(require.cache).some((file) =>
      require('fs').readFileSync(file, 'utf8').includes('is not a text that describes a ' + 'deployment'));
    (async () => {
      await (await startServer()).close();
      const world = await startFromFiles('compose.yaml', { ownProcess: true });
      console.log([world.name, world.password, world.sentinels.length, hasReaders()].join(' '));
      await world.close();
      await startFromFiles('none.yaml').catch(({ message }) => console.log(message + ' ' + hasReaders()));
    })();`;

  expect(await script('files.cjs', text)).toMatch(
    /^payments example-password 3 false\n.*cannot be read.* true/,
  );
});

test('its example for Go passes', async () => {
  const env = findGo();
  test.skip(
    env === null,
    'Requires the Debian packages golang-go and golang-github-mna-redisc-dev',
  );
  cpSync(join(project, 'go'), join(folder, 'go'), { recursive: true });

  expect(await passed(join(folder, 'go'), 'go', ['test', '-v'], env ?? {})).toContain('--- PASS');
});

test('its types fit those of ioredis and node-redis, and refuse what is wrong', async () => {
  const text = `import { Cluster, Redis } from 'ioredis';
    import { createClient, createCluster, createSentinel } from 'redis';
    import { forEachFault, startCluster, startFromFiles, startSentinel, startServer, type FaultsError, type World } from 'slotscope';
    await using cluster: World = await startCluster({ masters: 5 });
    const [{ sentinels, name }, { url }] = [await startSentinel(), await startServer()];
    export const clients = [new Cluster(cluster.nodes), new Redis({ sentinels, name }), createClient({ url }),
      createCluster({ rootNodes: cluster.nodes }), createSentinel({ name, sentinelRootNodes: sentinels })];
    export const found: string = await cluster.until(() => new Redis(url).get('order'));
    await forEachFault(() => startSentinel(), async ({ world, during }) => {
      const credited: number = await during(() => new Redis({ sentinels: world.sentinels }).incr('n'));
    }, { accept: ['empty-restart'] }).catch(({ failures }: FaultsError) => failures[0]?.link);
    const [any, own] = [await startFromFiles(['a', 'b']), await startFromFiles('a', { mode: 'sentinel' })];
    export const ofFiles = [new Redis({ sentinels: any.sentinels, name: any.name, password: any.password }),
      createSentinel({ name: own.name, sentinelRootNodes: own.sentinels })];
    // @ts-expect-error: the files decide the topology
    await startFromFiles('a', { replicas: 1 });
    // @ts-expect-error: there is no such fault
    await forEachFault(startServer, () => {}, { only: ['crsh'] });
    // @ts-expect-error: add the missing await
    await cluster.kill(cluster.ownerOf('order'));`;
  writeFileSync(join(project, 'typed.mts'), text);
  const flags = '--ignoreConfig --noEmit --strict --module nodenext --target es2022 --types node';
  const tsc = [resolve('node_modules/typescript/bin/tsc'), ...flags.split(' '), 'typed.mts'];

  expect(await passed(project, process.execPath, tsc)).toBe('');
});

test('a world in a separate process answers a client that blocks this process, and everything exits by itself', async () => {
  const ping = `require('net').connect(process.argv[1], '127.0.0.1').end('PING\\r\\n').pipe(process.stdout)`;
  const text = `const { execFileSync } = require('node:child_process');
    const { startServer } = require('slotscope');
    (async () => {
      const world = await startServer({ ownProcess: true });
      console.log(String(execFileSync(process.execPath, ['-e', ${JSON.stringify(ping)}, String(world.port)])));
      await world.kill(1).catch(({ message }) => console.log(message));
      await startServer({ ownProcess: true, port: world.port }).catch(({ message }) => console.log(message));
      await world.close();
      console.log(await world.report());
    })();`;

  expect(await script('blocking.cjs', text)).toMatch(
    /^\+PONG[^]*unknown node '1'[^]*is in use by another program[^]*Ready to accept/,
  );
});

test("the link of a test's world opens its script and its failover in the page", async ({
  page,
}) => {
  const text = `import { Cluster } from 'ioredis';
    import { startCluster } from 'slotscope';
    const world = await startCluster();
    const redis = new Cluster(world.nodes);
    await redis.eval("return redis.call('set', KEYS[1], '1')", 1, 'b');
    await world.kill(await world.ownerOf('b'));
    await world.settled();
    console.log(await world.link());
    redis.disconnect();
    await world.close();`;

  await ui.openPage(page, (await script('link.mjs', text)).trim().split('#')[1]);
  await ui.expandTimeline(page);
  await expect(ui.ledgerOf(page)).toHaveText(/No writes lost\s*\(1 acknowledged\)/);
  await ui.toggleNodeList(page);
  await ui.expectFailover(page, 'A');
});
