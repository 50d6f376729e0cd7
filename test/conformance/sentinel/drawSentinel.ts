/**
 * Generates valid and invalid commands from users, clients and other Sentinels. Every monitored
 * address is on this machine, at an unused port.
 */
import type { Draw } from '../Draw.ts';
import type { Argv } from '../Family.ts';

const NAMES = ['mymaster', 'm1', 'm2', 'M1', 'x.y-z'];
const ODD_NAMES = ['nosuch', '', 'MYMASTER', '*'];
/** Ports that are reserved for obsolete services. */
const DEAD_PORTS = ['2', '3', '4', '5'];
const NO_IPS = ['localhost', 'nowhere', '', '127.0.0.256', '127.0.0.1 '];

/**
 * The IDs and ports of other Sentinels: two that replace each other at one port, and two that
 * change ports. With more, two could share an address, and a lookup in Redis could then find either
 * one.
 */
const PEERS = [
  ['a', ['6']],
  ['b', ['6']],
  ['c', ['7', '8']],
  ['d', ['9', '10']],
] as const;
const IDS = PEERS.map(([digit]) => digit.repeat(40));
const HOURS_MS = ['3600000', '7200000'];

export function name(draw: Draw): string {
  return draw.chance(92) ? draw.pick(NAMES) : draw.pick(ODD_NAMES);
}

/**
 * Each master has its own address, because if two masters share one, a lookup in Redis can find
 * either.
 */
export function homeOf(master: string): string {
  return `127.0.0.${1 + [...NAMES, ...ODD_NAMES].indexOf(master)}`;
}

function ip(draw: Draw, master = name(draw)): string {
  return draw.chance(95) ? homeOf(master) : draw.pick(NO_IPS);
}

function port(draw: Draw): string {
  return draw.chance(90) ? draw.pick(DEAD_PORTS) : draw.pick(['0', '-1', '65536', 'x', '', '1.5']);
}

function epoch(draw: Draw): string {
  return draw.chance(90) ? String(draw.below(12)) : draw.pick(['x', '', '1 ']);
}

function quorum(draw: Draw): string {
  return draw.chance(85) ? String(draw.between(1, 3)) : draw.pick(['0', '-1', 'x', '', '100']);
}

function option(draw: Draw): Argv {
  const ms = (): string =>
    draw.chance(85) ? draw.pick(HOURS_MS) : draw.pick(['0', '-5', 'x', '', '1.5']);
  return draw
    .pick<() => Argv>([
      () => ['down-after-milliseconds', ms()],
      () => ['failover-timeout', ms()],
      () => ['parallel-syncs', draw.pick(['1', '2', '0', 'x'])],
      () => ['notification-script', draw.pick(['', '/bin/true'])],
      () => ['client-reconfig-script', draw.pick(['', '/bin/true'])],
      () => ['auth-pass', draw.pick(['', 'secret'])],
      () => ['auth-user', draw.pick(['', 'watcher'])],
      () => ['quorum', quorum(draw)],
      () => [
        'rename-command',
        draw.pick(['PING', 'config', '']),
        draw.pick(['GUARD', 'Config', '']),
      ],
      () => ['master-reboot-down-after-period', draw.pick(['0', '5', '-1', 'x'])],
      () => [draw.pick(['nosuch', 'monitor', 'rename-command', 'quorum'])],
    ])()
    .map((word, at) => (at === 0 ? draw.cased(word) : word));
}

function monitor(draw: Draw): Argv {
  const master = name(draw);
  return [master, ip(draw, master), port(draw), quorum(draw)];
}

function hello(draw: Draw): Argv {
  const master = name(draw);
  const [digit, ports] = draw.pick(PEERS);
  const fields = [
    '127.0.0.1',
    draw.pick(ports),
    digit.repeat(40),
    epoch(draw),
    master,
    homeOf(master),
    draw.pick(DEAD_PORTS),
    epoch(draw),
  ];
  const sent = draw.chance(5) ? fields.slice(draw.below(3)) : fields;
  const channel = draw.chance(95)
    ? '__sentinel__:hello'
    : draw.pick(['news', '__SENTINEL__:hello']);
  return [draw.cased('PUBLISH'), channel, sent.join(',')];
}

/**
 * The timing parameters of SENTINEL DEBUG, with values that have no effect while no instance is
 * reachable.
 */
function times(draw: Draw): Argv {
  const names = ['script-max-runtime', 'SCRIPT-RETRY-DELAY', 'slave-reconf-timeout', 'nosuch'];
  const value = draw.chance(85) ? draw.pick(HOURS_MS) : draw.pick(['0', '-1', 'x']);
  return draw.chance(10) ? [draw.pick(names)] : [draw.pick(names), value];
}

/**
 * Generates SENTINEL CONFIG arguments. They never contain another machine's address, and never
 * cause a hostname lookup.
 */
function setting(draw: Draw): Argv {
  return draw.pick<() => Argv>([
    () => ['GET', draw.pick(['*', 'announce-*', 'SENTINEL-PASS', 'nosuch', '[ar]*', ''])],
    () => ['set', 'announce-ip', draw.pick(['', '127.0.0.1'])],
    () => ['SET', 'Announce-Port', draw.pick(['0', '7', '65536', '-1', 'x'])],
    () => ['SET', 'announce-hostnames', draw.pick(['no', 'No', 'maybe', ''])],
    () => ['SET', 'resolve-hostnames', draw.pick(['no', 'NO', 'maybe', ''])],
    () => ['SET', draw.pick(['sentinel-user', 'sentinel-pass']), draw.pick(['', 'one'])],
    () => ['SET', draw.pick(['nosuch', '']), 'x'],
    () => draw.pick([['GET'], ['SET', 'announce-ip'], ['RESET'], ['GET', 'a', 'b']]),
  ])();
}

const SUBCOMMANDS: Readonly<Record<string, (draw: Draw) => Argv>> = {
  CKQUORUM: (draw) => [name(draw)],
  CONFIG: setting,
  DEBUG: (draw) => draw.many(0, 2, () => times(draw)).flat(),
  FAILOVER: (draw) => [name(draw)],
  FLUSHCONFIG: () => [],
  'GET-MASTER-ADDR-BY-NAME': (draw) => [name(draw)],
  HELP: () => [],
  'INFO-CACHE': (draw) => draw.many(1, 3, () => name(draw)),
  'IS-MASTER-DOWN-BY-ADDR': (draw) => [
    ip(draw),
    port(draw),
    epoch(draw),
    draw.pick(['*', ...IDS, 'x']),
  ],
  MASTER: (draw) => [name(draw)],
  MASTERS: () => [],
  MONITOR: monitor,
  MYID: () => [],
  'PENDING-SCRIPTS': () => [],
  REMOVE: (draw) => [name(draw)],
  REPLICAS: (draw) => [name(draw)],
  RESET: (draw) => [draw.pick(['*', 'm?', 'M*', 'nosuch', '[mx]*', ''])],
  SENTINELS: (draw) => [name(draw)],
  SET: (draw) => [name(draw), ...draw.many(1, 2, () => option(draw)).flat()],
  'SIMULATE-FAILURE': (draw) => [draw.pick(['HELP', 'help', 'nosuch', 'crash-after-promotion'])],
  SLAVES: (draw) => [name(draw)],
  nosuch: () => [],
};

function sentinel(draw: Draw): Argv {
  const sub = draw.chance(8) ? 'MONITOR' : draw.pick(Object.keys(SUBCOMMANDS));
  const words = SUBCOMMANDS[sub]?.(draw) ?? [];
  const extra = draw.chance(4) ? [draw.pick(['x', 'm1', ''])] : [];
  const sent = draw.chance(4) ? words.slice(1) : words;
  return [draw.cased('SENTINEL'), draw.cased(sub), ...sent, ...extra];
}

/**
 * Commands that a Sentinel shares with a server, and commands that it lacks. COMMAND COUNT, LIST
 * and DOCS cover only simulated commands.
 */
function other(draw: Draw): Argv {
  return draw.pick<() => Argv>([
    () => ['ROLE'],
    () => ['INFO', ...draw.many(0, 1, () => draw.pick(['sentinel', 'Server', 'all', 'keyspace']))],
    () => ['PING', ...draw.many(0, 2, () => draw.text())],
    () => ['CLIENT', draw.pick(['GETNAME', 'SETNAME', 'NO-EVICT', 'nosuch']), 'on'],
    () => [
      'COMMAND',
      'INFO',
      draw.pick(['sentinel|help', 'sentinel|set', 'get', 'publish', 'role']),
    ],
    () => ['COMMAND', 'GETKEYS', draw.pick(['role', 'get', 'sentinel'])],
    () => ['HELLO', draw.pick(['1', '4', 'x']), ...draw.many(0, 1, () => 'SETNAME')],
    () => ['AUTH', ...draw.many(0, 3, () => draw.text())],
    () => ['SUBSCRIBE'],
    () => [draw.pick(['GET', 'SET', 'MULTI', 'CONFIG', 'DEBUG', 'MONITOR', 'SAVE']), 'x'],
    () => [draw.pick(['SENTINEL', 'PUBLISH', 'sentinel', 'EXEC'])],
  ])();
}

export function drawSentinel(draw: Draw): Argv {
  const kind = draw.below(100);
  return kind < 75 ? sentinel(draw) : kind < 88 ? hello(draw) : other(draw);
}

const QUESTIONS = [
  'CKQUORUM',
  'FAILOVER',
  'GET-MASTER-ADDR-BY-NAME',
  'INFO-CACHE',
  'IS-MASTER-DOWN-BY-ADDR',
  'MASTER',
  'MASTERS',
  'REPLICAS',
  'SENTINELS',
];

/**
 * Generates a command that changes no address. With a 1 ms down-after time, a reconnected instance
 * would flap between up and down.
 */
export function drawQuestion(draw: Draw): Argv {
  const sub = draw.pick(QUESTIONS);
  return draw.chance(10) ? ['INFO'] : ['SENTINEL', sub, ...(SUBCOMMANDS[sub]?.(draw) ?? [])];
}
