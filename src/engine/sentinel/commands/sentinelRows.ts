/**
 * The command table rows of SENTINEL as COMMAND describes them in redis-sentinel 7.0.15, with their
 * handlers.
 *
 * Differs from Redis: COMMAND DOCS shows neither their complexity nor their arguments.
 */
import type { CommandSpec } from '../../server/CommandSpec.ts';
import { error } from '../../server/Reply.ts';

type Facts = readonly [arity: number, since: string, summary: string, syntax: string];

const SUBCOMMANDS = {
  ckquorum: [3, '2.8.4', 'Check for a Sentinel quorum', 'master-name'],
  config: [-3, '6.2.0', 'Configure Sentinel', 'SET parameter value|GET parameter'],
  debug: [
    -2,
    '7.0.0',
    'List or update the current configurable parameters',
    '[parameter value [parameter value ...]]',
  ],
  failover: [3, '2.8.4', 'Force a failover', 'master-name'],
  flushconfig: [2, '2.8.4', 'Rewrite configuration file', ''],
  'get-master-addr-by-name': [3, '2.8.4', 'Get port and address of a master', 'master-name'],
  help: [2, '6.2.0', 'Show helpful text about the different subcommands', ''],
  'info-cache': [
    -3,
    '3.2.0',
    'Get cached INFO from the instances in the deployment',
    'nodename [nodename ...]',
  ],
  'is-master-down-by-addr': [
    6,
    '2.8.4',
    'Check if a master is down',
    'ip port current-epoch runid',
  ],
  master: [3, '2.8.4', 'Shows the state of a master', 'master-name'],
  masters: [2, '2.8.4', 'List the monitored masters', ''],
  monitor: [6, '2.8.4', 'Start monitoring', 'name ip port quorum'],
  myid: [2, '6.2.0', 'Get the Sentinel instance ID', ''],
  'pending-scripts': [2, '2.8.4', 'Get information about pending scripts', ''],
  remove: [3, '2.8.4', 'Stop monitoring', 'master-name'],
  replicas: [3, '5.0.0', 'List the monitored replicas', 'master-name'],
  reset: [3, '2.8.4', 'Reset masters by name pattern', 'pattern'],
  sentinels: [3, '2.8.4', 'List the Sentinel instances', 'master-name'],
  set: [
    -5,
    '2.8.4',
    'Change the configuration of a monitored master',
    'master-name option value [option value ...]',
  ],
  'simulate-failure': [
    -3,
    '3.2.0',
    'Simulate failover scenarios',
    '[CRASH-AFTER-ELECTION] [CRASH-AFTER-PROMOTION] [HELP]',
  ],
  slaves: [3, '2.8.0', 'List the monitored slaves', 'master-name'],
} as const satisfies Readonly<Record<string, Facts>>;

export type Subcommand = keyof typeof SUBCOMMANDS;

/** All rows of SENTINEL. */
export function sentinelRows(
  runs: Readonly<Record<Subcommand, CommandSpec['run']>>,
): CommandSpec[] {
  const container = row('sentinel', -2, '2.8.4', 'A container for Sentinel commands', '', () =>
    error("ERR unknown command 'sentinel'"),
  );
  const subcommands = Object.entries(SUBCOMMANDS).map(([name, [arity, since, summary, syntax]]) =>
    row(`sentinel|${name}`, arity, since, summary, syntax, runs[name as Subcommand]),
  );
  return [container, ...subcommands];
}

function row(
  name: string,
  arity: number,
  since: string,
  summary: string,
  syntax: string,
  run: CommandSpec['run'],
): CommandSpec {
  const isHelp = name === 'sentinel|help';
  const flags = isHelp ? (['loading', 'stale'] as const) : (['admin'] as const);
  const texts = {
    acl: isHelp ? 'slow' : 'admin slow dangerous',
    tips: '',
    group: 'sentinel',
    since,
    summary,
    syntax,
  };
  return { name, arity, flags, keys: [0, 0, 0], texts, run };
}
