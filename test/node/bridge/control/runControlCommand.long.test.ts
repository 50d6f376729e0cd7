import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  runControlCommand,
  type ControlSession,
} from '../../../../src/node/bridge/control/runControlCommand.ts';
import type { ControlContext } from '../../../../src/node/bridge/control/ControlContext.ts';
import { WorkloadRecorder } from '../../../../src/playback/host/live/WorkloadRecorder.ts';
import { parseReplay } from '../../../../src/model/formats/replay/parseReplay.ts';
import { contextOf } from '../../../support/controlContext.ts';
import { LiveBench } from '../../../support/liveWorld.ts';

/** A control connection to a cluster of three masters with a replica each, 7000-7005. */
class Control {
  readonly bench = new LiveBench({ mode: 'cluster', masters: 3, replicas: 1 });
  readonly session: ControlSession = {
    resp: 2,
    isAllowed: true,
    isEnding: false,
    hasToken: true,
    login: (token) => token === 'secret',
  };
  private readonly context = contextOf(
    this.bench.world,
    new WorkloadRecorder(1_700_000_000_000_000),
  );

  order(line: string): unknown {
    this.context.recorder().add(this.bench.world.takeCommands());
    return runControlCommand(this.context, this.session, line.split(' '));
  }

  status(): string {
    return (this.order('STATUS') as { text: string }).text;
  }
}

const OK = { simple: 'OK' };

test('nodes can be killed, restarted, paused and resumed, and STATUS reports it', () => {
  const control = new Control();

  expect(control.status()).toContain('7000 A up master slots 5461 cluster ok keys 0 clients 0\n');
  expect(control.order('kill 7000')).toEqual(OK);
  expect(control.status()).toContain('7000 A dead\n');
  control.bench.run(8_000);
  expect(control.status()).toContain('7003 A/1 up master slots 5461 cluster ok');

  expect(control.order('RESTART 7000')).toEqual(OK);
  control.bench.run(2_000);
  expect(control.status()).toContain('7000 A up replica of 7003 slots 0');

  expect(control.order('PAUSE 7001')).toEqual(OK);
  expect(control.status()).toContain('7001 B paused');
  expect(control.order('RESUME 7001')).toEqual(OK);
  expect(control.order('POWEROFF 7002')).toEqual(OK);
  expect(control.status()).toContain('7002 C off\n');
  expect(control.order('POWERON 7002')).toEqual(OK);
  expect(control.status()).toContain('7002 C up');
});

test.each([
  ['KILL 7000', 'KILL', 'use RESTART to start it'],
  ['KILL 7000', 'PAUSE', 'use RESTART to start it'],
  ['KILL 7000', 'POWERON', 'its host is already powered on, so use RESTART'],
  ['PAUSE 7000', 'PAUSE', 'use RESUME to resume it'],
  ['POWEROFF 7000', 'KILL', 'use POWERON to power it on'],
  ['POWEROFF 7000', 'RESTART', 'use POWERON to power it on'],
  ['POWEROFF 7000', 'CLOCK', 'use POWERON to power it on'],
])('after %s, %s explains how to continue', (before, word, advice) => {
  const control = new Control();
  expect(control.order(before)).toEqual(OK);

  const answer = control.order(word === 'CLOCK' ? 'CLOCK 7000 5' : `${word} 7000`);
  expect(answer).toEqual({ error: expect.stringMatching(/^ERR node 7000 is (dead|paused|off); /) });
  expect((answer as { error: string }).error.split('; ')[1]).toBe(advice);
});

test('INFO is STATUS, or a log, under a name that redis-cli prints line by line', () => {
  const control = new Control();

  expect(control.order('INFO')).toEqual(control.order('STATUS'));
  expect(control.order('info log 7000 3')).toEqual(control.order('LOG 7000 3'));
});

test('a node restarted without its files is a new one', () => {
  const control = new Control();
  control.order('KILL 7000');
  control.bench.run(8_000);
  control.order('RESTART 7000 WITHOUT-FILES');
  control.bench.run(2_000);

  expect(control.status()).toContain('7000 A up master slots 0 cluster fail');
});

test('a log outlives its node, but not its files', () => {
  const control = new Control();
  const log = (line: string): string => (control.order(line) as { text: string }).text;
  const before = log('LOG 7000');
  expect(before).toMatch(/^\d+\.\d{3} # .*Redis is starting/);

  control.order('KILL 7000');
  expect(log('LOG 7000')).toBe(before);
  control.order('RESTART 7000');
  expect(log('LOG 7000').startsWith(before)).toBe(true);
  expect(log('LOG 7000 1').split('\n')).toHaveLength(2);

  control.order('RESTART 7000 WITHOUT-FILES');
  expect(
    log('LOG 7000')
      .split('\n')
      .filter((line) => line.includes('is starting')),
  ).toHaveLength(1);
});

test('links are cut, slowed and healed, one by one or all', () => {
  const control = new Control();

  expect(control.order('CUT 7000 7001')).toEqual(OK);
  expect(control.order('CUT-ONE-WAY 7002,7005 *')).toEqual(OK);
  expect(control.order('LATENCY 3 7000 7002')).toEqual(OK);
  expect(control.order('LATENCY 4 7000 7002')).toEqual(OK);
  expect(control.order('LATENCY 1.5')).toEqual(OK);
  expect(control.status()).toMatch(
    /latency 1\.5 ms\nfault 1 cut 7000 <-> 7001 .*\nfault 2 cut 7002,7005 -> 7000,7001,7003,7004 .*\nfault 4 slow 4 ms 7000 <-> 7002 .*\n$/,
  );
  expect(control.order('HEAL 1')).toEqual(OK);
  expect(control.order('LATENCY 0 7000 7002')).toEqual(OK);
  expect(control.status()).toMatch(/latency 1\.5 ms\nfault 2 .*\n$/);
  expect(control.order('HEAL')).toEqual(OK);
  expect(control.order('HEAL ALL')).toEqual(OK);
  expect(control.status()).toMatch(/latency 0\.025 ms\n$/);
});

test('disk faults and clock jumps can be applied and undone, and STATUS reports them', () => {
  const control = new Control();
  const inForce = (): string => control.status().split('latency 0.025 ms\n')[1] ?? '';

  expect(control.order('disk 7000 full')).toEqual(OK);
  expect(control.order('DISK 7001 SLOW 250')).toEqual(OK);
  expect(control.order('CLOCK 7002 -60000')).toEqual(OK);
  expect(control.order('CLOCK 7002 1500.5')).toEqual(OK);
  expect(inForce().replaceAll(/ since \S+ s/g, '')).toBe(
    '7000 disk.fill\n7001 disk.slow 250 ms\n7002 clock.jump -58499.5 ms\n',
  );
  expect(control.order('DISK 7000 FREE')).toEqual(OK);
  expect(control.order('DISK 7001 FREE')).toEqual(OK);
  expect(control.order('CLOCK 7002 RIGHT')).toEqual(OK);
  expect(inForce()).toBe('');
});

test('hostname lookups can fail, fail slowly and recover, and STATUS reports it', () => {
  const control = new Control();
  const inForce = (): string => control.status().split('latency 0.025 ms\n')[1] ?? '';

  expect(control.order('NAME 7000 GONE')).toEqual(OK);
  expect(control.order('NAME 7001 SLOW 5000')).toEqual(OK);
  expect(inForce().replaceAll(/ since \S+ s/g, '')).toBe(
    '7000 name.lose\n7001 name.lose 5000 ms\n',
  );
  expect(control.order('NAME 7000 BACK')).toEqual(OK);
  expect(control.order('NAME 7001 BACK')).toEqual(OK);
  expect(inForce()).toBe('');
});

test.each([
  ['KILL', 'ERR usage: KILL port'],
  ['DISK 7000', 'ERR usage: DISK port FULL|SLOW ms|FREE|TEAR bytes|CORRUPT AOF|CORRUPT RDB'],
  ['DISK 7000 SLOW', 'ERR usage: DISK port FULL|SLOW ms|FREE|TEAR bytes|CORRUPT AOF|CORRUPT RDB'],
  ['DISK 7000 SLOW 0', "ERR ms must be a number from 1 to 60000, not '0'"],
  ['CLOCK 7000 soon', "ERR ms must be a number from -31536000000 to 31536000000, not 'soon'"],
  ['KILL 7000 now', 'ERR usage: KILL port'],
  ['KILL 7006', "ERR unknown node '7006'; valid ports: 7000 to 7005"],
  ['KILL Z', "ERR unknown node 'Z'; valid ports: 7000 to 7005"],
  ['RESTART 7000 AT', "ERR port must be a whole number from 1 to 65535, not ''"],
  ['RESTART 7000 AT 65536', "ERR port must be a whole number from 1 to 65535, not '65536'"],
  ['RESTART 7000 AT 7001', 'ERR port 7001 belongs to node B'],
  [
    'RESTART 7000 --port 7100',
    'ERR --port cannot be changed by a directive; use RESTART port AT new-port',
  ],
  [
    'DISK 7000 TEAR 5',
    'ERR node 7000 is up; KILL it first, because only the files of a dead node can be damaged',
  ],
  ['CUT 7000,7001,7002,7003,7004,7005 *', 'ERR no node is left on the other side'],
  ['LATENCY 5 * 7001', "ERR '*' (all others) can only be the second group"],
  [
    'ROLLOUT NOW',
    'ERR usage: ROLLOUT [WITH FAILOVER|TO server|TO server WITH FAILOVER|PAUSE|RESUME]',
  ],
  ['ROLLOUT PAUSE', 'ERR no rollout is in progress'],
  ['DRAIN', 'ERR usage: DRAIN port [WITH FAILOVER]'],
  ['STOP', 'ERR usage: STOP port'],
  ['DELETE-POD 7000', expect.stringContaining('ERR node A has no pod')],
  ['INFO server', 'ERR usage: INFO [LOG port [lines]]'],
  ['RESUME 7000', 'ERR node 7000 is up; only a paused node can be resumed'],
  ['POWERON 7000', 'ERR node 7000 is up; its host is already powered on'],
  [
    'RESTART 7000 SLOWLY',
    "ERR unknown RESTART option 'SLOWLY'; valid options: AS server, WITHOUT-FILES, WITHOUT-DATA, REPAIRED, AT port",
  ],
  ['CUT 7000 7000', 'ERR a node cannot be on both sides of a network fault'],
  ['CUT * 7000', "ERR '*' (all others) can only be the second group"],
  ['HEAL 9', 'ERR there is no fault 9; STATUS lists the active faults'],
  ['HEAL x', "ERR invalid fault number 'x'; HEAL takes ALL or a number from STATUS"],
  ['LATENCY soon', "ERR latency must be a number of ms from 0 to 60000, not 'soon'"],
  ['LATENCY 1 7000', 'ERR LATENCY takes a duration, optionally followed by two groups of nodes'],
  ['LOG 7000 all', "ERR invalid number of lines 'all'"],
  [
    'EXPLODE',
    "ERR unknown command 'EXPLODE'; valid commands: KILL, SIGTERM, RESTART, PAUSE, RESUME, POWEROFF, POWERON, CUT, " +
      'CUT-ONE-WAY, REPLICA, DISK, CLOCK, NAME, STOP, DELETE-POD, DRAIN, ROLLOUT, SITE, HEAL, LATENCY, STATUS, INFO, LOG, SAVE-WORKLOAD, LAG, FAULTS, FAULT-BEGIN, FAULT-END, FAULT-FAILED, FAULT-ACTIVE, ERROR, DISCONNECT, WAITING, FAILOVER, MOVE-SLOT, MOVE-KEY, REBALANCE, ADD-NODE, ADD-SENTINEL, REMOVE-NODE, SHUTDOWN, ROLLING-RESTART, WAIT-EXIT, WAIT-ROLLOUT, SEND, ADVANCE, IDLE, SETTLED, FAST-FORWARD, RESET, OWNER, MASTER, MASTERS, LOST, ATRISK, REPORT, LINK, SAVE-RUN, EXPLAIN, JSON, COMMANDS, PING',
  ],
])('%s is refused with a reason and changes nothing', (line, error) => {
  const control = new Control();
  const before = control.status();

  expect(control.order(line)).toEqual({ error });
  expect(control.status()).toBe(before);
});

test('the handshake commands of redis-cli and client libraries are answered', () => {
  const control = new Control();

  expect(control.order('PING')).toEqual({ simple: 'PONG' });
  expect(control.order('COMMAND DOCS')).toEqual([]);
  expect(control.order('HELLO 3')).toMatchObject({ map: expect.arrayContaining(['proto', 3]) });
  expect(control.order('COMMANDS')).toEqual(control.order('HELP'));
  expect(control.order('HELP')).toContainEqual({
    simple:
      'RESTART port [AS server] [WITHOUT-FILES] [WITHOUT-DATA] [REPAIRED] [AT port] [--directive value ...] - ' +
      'restart the node, with its files or as a new empty node; AS changes its server and AT its port permanently; ' +
      'WITHOUT-DATA keeps only its configuration and nodes.conf, and REPAIRED fixes those for its server; ' +
      'directives apply to this start only',
  });
  expect(control.order('HELP')).toContainEqual({
    simple: 'DISK port SLOW ms - add this delay to each fsync',
  });
  // Replies are sent as bytes, so the help must be ASCII.
  expect(JSON.stringify(control.order('HELP'))).toMatch(/^[\x20-\x7e]+$/);
  expect(control.order('QUIT')).toEqual(OK);
  expect(control.session.isEnding).toBe(true);
});

test('a caller from elsewhere must show the token first', () => {
  const control = new Control();
  control.session.isAllowed = false;

  expect(control.order('STATUS')).toMatchObject({ error: expect.stringMatching(/^NOAUTH /) });
  expect(control.order('AUTH guess')).toEqual({ error: 'WRONGPASS invalid token' });
  expect(control.order('STATUS')).toMatchObject({ error: expect.stringMatching(/^NOAUTH /) });
  expect(control.order('AUTH secret')).toEqual(OK);
  expect(control.status()).toContain('7000 A up');
});

test('SAVE-WORKLOAD writes a file that the page can replay, and overwrites none', () => {
  const control = new Control();
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [file, sender] = [join(folder, 'sent.txt'), control.bench.connect(2)];
  sender.ask('SET foo "a \\"b\\" \\x00"\r\n');
  sender.ask('AUTH nobody\r\nGET foo\r\n');

  expect(control.order(`SAVE-WORKLOAD ${file}`)).toEqual({
    simple: `2 commands saved to ${file}`,
  });
  const replay = parseReplay(readFileSync(file, 'utf8'));
  expect(replay).toMatchObject({
    ok: true,
    value: {
      format: 'monitor',
      clients: 1,
      commands: [{ argv: ['SET', 'foo', 'a "b" \0'] }, { argv: ['GET', 'foo'] }],
    },
  });
  expect(control.order(`SAVE-WORKLOAD ${file}`)).toEqual({
    error: `ERR ${file} already exists; choose another file name`,
  });

  // Arguments and replies are byte strings, so a non-ASCII path is passed as its UTF-8 bytes.
  const umlaut = Buffer.from(join(folder, 'für.txt')).toString('latin1');
  expect(control.order(`SAVE-WORKLOAD ${umlaut}`)).toEqual({
    simple: `2 commands saved to ${umlaut}`,
  });
  expect(readdirSync(folder)).toContain('für.txt');
});

test('an unneeded password is ignored', () => {
  const control = new Control();
  const session = { ...control.session, hasToken: false, login: () => false };
  const context = {} as ControlContext;

  expect(runControlCommand(context, session, ['AUTH', 'of-another-server'])).toEqual(OK);
  expect(session.isAllowed).toBe(true);
});

test('RESTART takes directives for one start', () => {
  const control = new Control();
  const asked = (): unknown => control.bench.connect(0).ask('CONFIG GET appendonly\r\n');
  control.order('KILL 7000');
  expect(control.order('RESTART 7000 --appendonly yes --save 3600 1')).toEqual(OK);
  control.bench.run(500);
  expect(control.bench.world.nodes()[0]?.state).toBe('up');
  expect(asked()).toContain('yes');
  expect(control.order('RESTART 7000')).toEqual(OK);
  control.bench.run(500);
  expect(asked()).toContain('no\r');

  const refused = (line: string): unknown => control.order(`RESTART 7000 ${line}`);
  expect(refused('--apendonly yes')).toEqual({
    error: 'ERR --apendonly is not a directive of Redis 7.0.15',
  });
  expect(refused('--appendonly maybe')).toHaveProperty(
    'error',
    expect.stringMatching(/^ERR --appendonly 'maybe': argument/),
  );
  expect(refused('--port 1')).toHaveProperty('error', expect.stringMatching(/cannot be changed/));
});

test('DISK corrupts the files of a stopped node', () => {
  const control = new Control();
  expect(control.order('DISK 7000 TEAR 5')).toHaveProperty(
    'error',
    expect.stringMatching(/^ERR node 7000 is up/),
  );
  control.order('KILL 7000');
  expect(control.order('DISK 7000 TEAR 5')).toEqual({
    error: 'ERR node A has no append-only file',
  });
  expect(control.order('DISK 7000 SPOIL RDB')).toEqual({ error: expect.stringMatching(/CORRUPT/) });
  expect(control.order('DISK 7000 CORRUPT RDB')).toEqual({ error: 'ERR node A has no dump' });

  control.order('RESTART 7000 --appendonly yes');
  control.bench.run(5_000);
  expect(control.bench.connect(0).ask('SET {b}1 1\r\n')).toBe('+OK\r\n');
  control.order('KILL 7000');
  expect(control.order('DISK 7000 TEAR 5')).toEqual(OK);
  control.order('RESTART 7000 --appendonly yes --aof-load-truncated no');
  control.bench.run(500);
  expect(control.status()).toContain('7000 A dead');
  control.order('RESTART 7000 --appendonly yes');
  control.bench.run(500);
  expect(control.status()).toContain('7000 A up');
  control.order('KILL 7000');
  expect(control.order('DISK 7000 TEAR 0')).toHaveProperty('error', expect.stringMatching(/bytes/));
});
