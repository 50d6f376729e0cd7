/** Copied scripts on real servers that differ from the simulated ones. */
import { spawn } from 'node:child_process';
import { delimiter, dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, test, vi, type TestContext } from 'vitest';
import {
  SENTINEL_SETUP,
  STANDALONE_SETUP,
} from '../../../src/model/formats/setup/sentinelSetup.ts';
import { isServerMissing, serverProgram } from '../../../tools/realServers/serverPrograms.ts';
import type { ObservedOptions } from '../../support/observedRun.ts';
import { copyScript, startRun } from './compareOperations.ts';
import { POLL, RealTwin } from './RealTwin.ts';
import { countKeys, listLeftovers, realRoles, simulatedRoles } from './topologies.ts';

const PLAIN = { base: STANDALONE_SETUP, topology: { replicasPerMaster: 1 } };
const PASSWORDS = { REDISCLI_AUTH: String.raw`hunter2 "a' \$b`, SENTINEL_AUTH: 'hunter3' };
const SHORT = { SHORT_WAIT: '3' };

async function deploy(
  onTestFinished: TestContext['onTestFinished'],
  options: ObservedOptions,
  passwords: Record<string, string> = {},
) {
  const run = startRun('redis-7.0', options);
  const twin = new RealTwin(run, 'redis-7.0', passwords);
  onTestFinished(() => twin.close());
  await twin.create(10);
  return { run, twin };
}

describe.skipIf(isServerMissing('redis-7.0'))('a script', { concurrent: true }, () => {
  test('aborts a promotion whose replica is suspended, and keeps the master', async ({
    expect,
    onTestFinished,
  }) => {
    const { run, twin } = await deploy(onTestFinished, PLAIN);
    twin.processes[1]?.signal('SIGSTOP');
    await twin.ask(0, 'SET late x');

    const { status, stderr } = await twin.shell(copyScript(run, 'promote A/1'), SHORT);
    twin.processes[1]?.signal('SIGCONT');

    expect(status).toBe(1);
    expect(stderr).toContain('master_failover_state:no-failover');
    expect(await twin.ask(0, 'SET later x')).toBe('OK');
    await expect.poll(() => twin.ask(1, 'GET later'), POLL).toBe('x');
    expect(await realRoles(twin)).toEqual(['master', 'replica of 0']);
  });

  test('that is pasted into a shell stops at a failure, and the shell goes on', async ({
    expect,
    onTestFinished,
  }) => {
    const { run, twin } = await deploy(onTestFinished, PLAIN);
    await twin.processes[0]?.kill();
    const input = `${twin.localize(copyScript(run, 'remove A/1', 'zh-CN'))}echo "status $?"\n`;

    // An interactive shell must get neither the test's terminal nor its user's history file.
    const env = { PATH: process.env['PATH'], HISTFILE: '' };
    const shell = spawn('bash', ['--norc', '--noediting', '-i'], { env, detached: true });
    shell.stdin.end(input);
    const [stdout, stderr] = await Promise.all([text(shell.stdout), text(shell.stderr)]);

    expect(stdout).toBe('status 1\n');
    expect(stderr).toContain('Connection refused\n脚本失败');
    expect(await twin.ask(1, 'DBSIZE')).toBe('10');
  });

  test('promotes no replica that has restarted empty', async ({ expect, onTestFinished }) => {
    const { run, twin } = await deploy(onTestFinished, PLAIN);
    run.start('kill A').wait(100);
    await twin.processes[0]?.kill();
    await twin.processes[1]?.kill();
    await twin.processes[1]?.start();
    await twin.ask(1, `REPLICAOF 127.0.0.1 ${twin.portOf(0)}`);

    const { status, stderr } = await twin.shell(copyScript(run, 'promote A/1 takeover'), SHORT);

    expect(status).toBe(1);
    expect(stderr).toContain('master_link_down_since_seconds:-1');
    expect(await twin.ask(1, 'ROLE')).toMatch(/^slave/);
  });

  test('moves keys with any bytes, although the servers need a password', async ({
    expect,
    onTestFinished,
  }) => {
    const { run, twin } = await deploy(
      onTestFinished,
      { topology: { replicasPerMaster: 0 } },
      PASSWORDS,
    );
    // Every key has the slot of "f".
    const store = String.raw`for byte = 0, 255 do redis.call('SET', KEYS[1] .. string.char(byte) .. ') "', 1) end
      return redis.call('SET', KEYS[1] .. string.rep('x', 200000), 1)`;
    await twin.cli(0, ['EVAL', store, '1', '{f}']);

    const result = await twin.shell(copyScript(run, 'give slot 3168 to C'));

    expect(result).toMatchObject({ status: 0, stderr: '' });
    expect(await twin.ask(2, 'CLUSTER COUNTKEYSINSLOT 3168')).toBe('257');
    expect(await countKeys(twin)).toBe(267);
  });

  test('finishes a slot that is half moved, and then moves it on', async ({
    expect,
    onTestFinished,
  }) => {
    const { run, twin } = await deploy(onTestFinished, { topology: { replicasPerMaster: 0 } });
    const [source, target] = run.summary.nodes.map(({ id }) => id);
    const lines = [
      [0, 'MSET {f}1 x {f}2 x {f}3 x'],
      [1, `CLUSTER SETSLOT 3168 IMPORTING ${source}`],
      [0, `CLUSTER SETSLOT 3168 MIGRATING ${target}`],
      [0, 'MIGRATE 10.0.0.2 7001 {f}1 0 60000'],
      [0, 'MIGRATE 10.0.0.2 7001 {f}2 0 60000'],
    ] as const;
    for (const [node, line] of lines) {
      run.start(`${'AB'[node]}> ${line}`).wait(20);
      expect(await twin.ask(node, twin.localize(line))).toBe('OK');
    }

    const result = await twin.shell(copyScript(run, 'give slot 3168 to C'));

    expect(result).toMatchObject({ status: 0, stderr: '' });
    expect(await twin.ask(2, 'CLUSTER COUNTKEYSINSLOT 3168')).toBe('3');
    expect(await countKeys(twin)).toBe(13);
  });

  test('loses no write under Sentinels with their own password, and restores the settings', async ({
    expect,
    onTestFinished,
  }) => {
    const { run, twin } = await deploy(onTestFinished, { base: SENTINEL_SETUP }, PASSWORDS);

    let acknowledged = 0;
    const isRefused = async (): Promise<boolean> => {
      const count = Number(await twin.ask(0, 'INCR count'));
      acknowledged = count || acknowledged;
      return !count;
    };

    const ended = twin.shell(copyScript(run, 'promote A/2'));
    await vi.waitUntil(isRefused, { ...POLL, interval: 50 });
    const result = await ended;

    expect(result).toMatchObject({ status: 0, stderr: '' });
    expect(await twin.ask(2, 'GET count')).toBe(String(acknowledged));
    expect(result.stdout).not.toContain('hunter');
    expect(await realRoles(twin)).toEqual(simulatedRoles(run));
    for (const node of twin.processes.keys()) expect(await listLeftovers(twin, node)).toEqual([]);
  });

  test('ends the pause when it is interrupted', async ({ expect, onTestFinished }) => {
    const { run, twin } = await deploy(onTestFinished, { base: SENTINEL_SETUP });
    const script = copyScript(run, 'promote A/2').replace(/^# \d\. Demote/m, 'kill -INT $$$$\n$&');

    const { status, stderr } = await twin.shell(script);

    expect(status).toBe(1);
    expect(stderr).toContain('CLIENT UNPAUSE');
    expect((await realRoles(twin)).slice(0, 3)).toEqual(simulatedRoles(run).slice(0, 3));
    for (const node of twin.processes.keys()) expect(await listLeftovers(twin, node)).toEqual([]);
  });

  test('does not print a password that a server repeats in an error', async ({
    expect,
    onTestFinished,
  }) => {
    const { run, twin } = await deploy(onTestFinished, PLAIN, {
      ...PASSWORDS,
      SENTINEL_AUTH: PASSWORDS.REDISCLI_AUTH,
    });
    // SENTINEL SET goes to the master, which does not know the command.
    const script = copyScript(run, 'add sentinel')
      .replace(/^.* SENTINEL MONITOR .*$/m, '')
      .replace(/-h \S+ -p \d+ SENTINEL SET/, '-h 10.0.0.1 -p 7000 SENTINEL SET');

    const { status, stdout, stderr } = await twin.shell(script);

    expect(status).toBe(1);
    expect(stderr).toContain('unknown command');
    expect(stdout + stderr).not.toContain('hunter');
  });

  test('fails if a supervisor keeps a removed node running', async ({ expect, onTestFinished }) => {
    const { run, twin } = await deploy(onTestFinished, PLAIN);

    const ended = twin.shell(copyScript(run, 'remove A/1'), { SHORT_WAIT: '8', LONG_WAIT: '1' });
    await twin.until(1, 'PING', /^$/);
    await twin.processes[1]?.start();
    const { status, stderr } = await ended;

    expect(status).toBe(1);
    expect(stderr).toContain('Stop it through its supervisor');
  });
});

test.skipIf(isServerMissing('valkey-9.1'))(
  'a script finishes an open slot in every database of Valkey',
  async ({ expect, onTestFinished }) => {
    const config = { 'cluster-databases': '2' };
    const run = startRun('valkey-9.1', { topology: { replicasPerMaster: 0 }, config });
    const twin = new RealTwin(run, 'valkey-9.1');
    onTestFinished(() => twin.close());
    await twin.create(10);
    const [source, target] = run.summary.nodes.map(({ id }) => id);
    const inDatabase = (node: number, line: string) =>
      twin.shell(`redis-cli -p ${twin.portOf(node)} -n 1 ${line}`);
    await inDatabase(0, 'SET f x');
    const lines = [
      [1, `CLUSTER SETSLOT 3168 IMPORTING ${source}`],
      [0, `CLUSTER SETSLOT 3168 MIGRATING ${target}`],
    ] as const;
    for (const [node, line] of lines) {
      run.start(`${'AB'[node]}> ${line}`).wait(20);
      expect(await twin.ask(node, twin.localize(line))).toBe('OK');
    }

    const result = await twin.shell(copyScript(run, 'give slot 3168 to C'));

    expect(result).toMatchObject({ status: 0, stderr: '' });
    expect((await inDatabase(2, 'GET f')).stdout).toBe('x\n');
  },
);

test.skipIf(isServerMissing('redis-7.0') || isServerMissing('valkey-9.1'))(
  'a script moves the slots of several databases only with the redis-cli of Valkey',
  async ({ expect, onTestFinished }) => {
    const config = { 'cluster-enabled': 'yes', 'cluster-databases': '2' };
    const run = startRun('valkey-9.1', { topology: { replicasPerMaster: 0 }, config });
    const twin = new RealTwin(run, 'valkey-9.1');
    onTestFinished(() => twin.close());
    await twin.create(10);
    const inDatabase1 = (node: number, command: string) =>
      twin.shell(`redis-cli -p ${twin.portOf(node)} -n 1 ${command}`);
    await inDatabase1(0, 'SET 06S x');
    const reshard = copyScript(run, 'give slots 0-1 to C');
    const rebalance = copyScript(run, 'remove A');
    const PATH = [dirname(serverProgram('redis-7.0')), process.env['PATH']].join(delimiter);

    for (const script of [reshard, rebalance])
      expect(await twin.shell(script, { PATH })).toMatchObject({
        status: 1,
        stderr: expect.stringContaining('keys outside database 0') as string,
      });

    expect(await twin.shell(reshard)).toMatchObject({ status: 0 });
    expect((await inDatabase1(2, 'GET 06S')).stdout).toBe('x\n');
  },
);
