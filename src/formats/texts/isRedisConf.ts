import { isPromptLine } from './isPromptLine.ts';

/**
 * Whether a text is a configuration file: its directives would otherwise be taken for commands to replay.
 *
 * No command has a hyphen in its name, and most directives have one. The rest stand here; `save`, `replicaof` and
 * `slaveof` are commands as well and decide nothing.
 */
const DIRECTIVES: ReadonlySet<string> = new Set(
  (
    'port bind dir maxmemory maxclients timeout databases hz loglevel logfile pidfile daemonize supervised include ' +
    'loadmodule requirepass masterauth masteruser aclfile user appendonly appendfsync appendfilename appenddirname ' +
    'dbfilename rdbcompression rdbchecksum activerehashing activedefrag unixsocket unixsocketperm'
  ).split(' '),
);
const UNDECIDED: ReadonlySet<string> = new Set(['save', 'replicaof', 'slaveof']);

/**
 * Options of a sentinel.conf, behind `sentinel`; with a value no command but MONITOR looks like that, which means the
 * same.
 */
const SENTINEL_OPTIONS: ReadonlySet<string> = new Set(
  (
    'monitor down-after-milliseconds failover-timeout parallel-syncs notification-script client-reconfig-script ' +
    'auth-pass auth-user config-epoch leader-epoch known-replica known-slave known-sentinel rename-command ' +
    'master-reboot-down-after-period current-epoch myid announce-ip announce-port sentinel-user sentinel-pass ' +
    'deny-scripts-reconfig resolve-hostnames announce-hostnames'
  ).split(' '),
);

/** No command looks like that; but RESTORE-ASKING, and programs that a shell calls. */
const HYPHENATED = /^(?!redis-|restore-|apt-|docker-)[a-z]+(?:-[a-z]+)+$|_cpulist$/;

export function isRedisConf(lines: readonly string[]): boolean {
  for (const line of lines) {
    const [name = '', value, further] = line.trim().toLowerCase().split(/\s+/);
    if (name === '' || name.startsWith('#') || UNDECIDED.has(name) || isPromptLine(line)) continue;
    if (name === 'sentinel') return further !== undefined && SENTINEL_OPTIONS.has(value ?? '');
    return value !== undefined && (DIRECTIVES.has(name) || HYPHENATED.test(name));
  }
  return false;
}
