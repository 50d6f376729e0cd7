/** Recognizes the console commands that a paused run can answer from a copy of its state. */
import { isOperatorLine } from '../../protocol/isOperatorLine.ts';
import type { ConsoleCommand } from '../../protocol/WorldInput.ts';
import type { World } from '../kernel/World.ts';
import { commandOf, findCommand } from '../server/dispatch.ts';

/**
 * The commands that report a server's state. They lack the flag `readonly`, which Redis gives only to
 * commands that read keys.
 */
const STATUS_COMMANDS: ReadonlySet<string> = new Set(
  Object.entries({
    '': 'ping echo info role time lastsave command',
    acl: 'cat dryrun getuser list users whoami',
    client: 'getname getredir id info list trackinginfo',
    cluster:
      'count-failure-reports countkeysinslot getkeysinslot getslotmigrations info keyslot links myid ' +
      'myshardid nodes replicas shards slaves slot-stats slots',
    command: 'count docs getkeys getkeysandflags info list',
    commandlog: 'get len',
    config: 'get',
    function: 'dump list stats',
    latency: 'doctor graph histogram history latest',
    memory: 'doctor malloc-stats stats',
    module: 'list',
    pubsub: 'channels numpat numsub shardchannels shardnumsub',
    script: 'exists',
    sentinel:
      'ckquorum get-master-addr-by-name get-primary-addr-by-name info-cache master masters myid ' +
      'pending-scripts primaries primary replicas sentinels slaves',
    slowlog: 'get len',
  }).flatMap(([parent, names]) => names.split(' ').map((name) => `${parent} ${name}`.trim())),
);

/** The subcommands of `redis-cli --cluster` that change nothing. */
const READING_TOOLS: ReadonlySet<string | undefined> = new Set(['check', 'info', 'help']);

/** Whether a command changes nothing but statistics. That is also true of an unknown command. */
export function onlyReads(world: World, { node, argv }: ConsoleCommand): boolean {
  if (isOperatorLine(argv)) return READING_TOOLS.has(argv[argv.indexOf('--cluster') + 1]);
  const server = world.servers[node];
  const spec = server ? commandOf(server, argv) : findCommand(argv);
  if ('error' in spec) return true;
  // TOUCH has the flag `readonly`, but its purpose is to change the time of a key's last access.
  if (spec.flags.includes('readonly')) return spec.name !== 'touch';
  const name = spec.name.replace('|', ' ');
  if (name === 'sentinel config') return argv[2]?.toLowerCase() === 'get';
  return STATUS_COMMANDS.has(name) || name.endsWith(' help');
}

/** Whether a console has sent a command that has no reply yet. */
export function isConsoleWaiting(world: World, console: number): boolean {
  return world.clients.consoles.some((one) => one.console === console && one.queue.length > 0);
}
