/**
 * Finds servers whose CPU is saturated, and the command that uses it. The evidence is what an
 * operator would read: the CPU time, SLOWLOG, CLIENT LIST and INFO commandstats.
 *
 * A server counts as saturated only if repeated commands explain its CPU time. A single slow
 * command, a fork and the loading of a file all end by themselves.
 */
import { holdsData } from '../../../protocol/deployment.ts';
import type { ActiveCause } from '../../../protocol/Summary.ts';
import { BUSY_US } from '../../commands/monitoring/busy.ts';
import type { SlowEntry } from '../../commands/monitoring/MonitoringState.ts';
import type { World } from '../../kernel/World.ts';
import { commandOf } from '../../server/dispatch/dispatch.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { isAlive } from '../../topology/identity.ts';
import { activeCause, mergedById, typedName } from './activeCause.ts';

/** The CPU time within ten cron ticks (about one second) from which a server is saturated. */
const SATURATED_US = 750_000;
/** A command explains the saturation if it accounts for at least half of that time. */
const DOMINANT_US = SATURATED_US / 2;
const CALLS_MIN = 3;
/** Slow log entries and client activity are recent for this long. */
const RECENT_SECONDS = 2;
/**
 * Below this mean duration a command is ordinary, and most of the CPU time goes into reading
 * requests and writing replies.
 */
const SLOW_US = 100;
/** Ordinary commands cannot saturate a server at a lower rate than this, per second. */
const FLOOD_MIN = 10_000;

interface Usage {
  readonly name: string;
  readonly calls: number;
  readonly us: number;
}

/** Lists masters before replicas. */
export function saturationCauses(world: World): readonly ActiveCause[] {
  const loaded = world.servers.filter(
    (server): server is ServerState =>
      server !== null && isLoaded(server) && holdsData(server) && isAlive(world, server.process),
  );
  return mergedById(
    loaded
      .toSorted((a, b) => Number(a.isReplica) - Number(b.isReplica))
      .flatMap((server) => causeOf(world, server) ?? []),
  );
}

/** The current period counts too, because a long pipeline delays the cron tick that ends it. */
function isLoaded({ stats }: ServerState): boolean {
  return Math.max(stats.cpuLastSecondUs, stats.cpuUs - stats.cpuThenUs) >= SATURATED_US;
}

function causeOf(world: World, server: ServerState): ActiveCause | null {
  const logged = heaviest(slowUsage(server));
  if (logged !== undefined && logged.us >= DOMINANT_US)
    return logged.calls >= CALLS_MIN ? slowCommands(server, logged) : null;
  const running = heaviest(clientUsage(world, server));
  if (running === undefined) return null;
  const meanUs = running.us / running.calls;
  const { opsLastSecond, opsThisSecond } = server.stats;
  const rate = Math.max(opsLastSecond, opsThisSecond);
  if (meanUs >= SLOW_US)
    return meanUs < BUSY_US && meanUs * rate >= DOMINANT_US ? slowCommands(server, running) : null;
  const details = { command: typedName(running.name), have: Number(rate.toPrecision(1)) };
  return rate >= FLOOD_MIN ? activeCause('manyCommands', [server.process], details) : null;
}

function slowCommands({ process }: ServerState, { name, calls, us }: Usage): ActiveCause {
  const have = Number((us / calls / 1_000).toPrecision(2));
  return activeCause('slowCommands', [process], { command: typedName(name), have });
}

/** The recent entries of the slow log. */
function slowUsage(server: ServerState): readonly Usage[] {
  const { slowlog } = server.monitoring;
  const usage: Usage[] = [];
  // Look further back if the calls are so long that few of them fit into the recent seconds.
  const lastUs =
    slowlog.length === 0 ? 0 : (slowlog.at(slowlog.length - 1) as SlowEntry).durationUs;
  const sinceUnix = server.unixtime - RECENT_SECONDS - (lastUs * CALLS_MIN) / 1_000_000;
  for (let at = slowlog.length - 1; at >= 0; at--) {
    const { unix, argv, durationUs } = slowlog.at(at) as SlowEntry;
    if (unix < sinceUnix) break;
    const spec = commandOf(server, argv);
    if (!('error' in spec)) usage.push({ name: spec.name, calls: 1, us: durationUs });
  }
  return usage;
}

/**
 * One call of mean duration for the last command of each active client. This finds commands that
 * are too short for the slow log.
 */
function clientUsage(world: World, { clients, stats }: ServerState): readonly Usage[] {
  const sinceUs = world.nowUs - RECENT_SECONDS * 1_000_000;
  const known = new Map(stats.calls.map((one) => [one?.name, one]));
  return [...clients.values()].flatMap(({ kind, lastCommand, lastInteractionUs }) => {
    const total = known.get(lastCommand);
    if (kind !== 'normal' || lastInteractionUs < sinceUs || !total) return [];
    // A command that is fast by itself still needs many calls to matter.
    const isUsed =
      total.calls >= FLOOD_MIN || (total.calls >= CALLS_MIN && total.us >= DOMINANT_US);
    return isUsed ? [{ name: lastCommand, calls: 1, us: total.us / total.calls }] : [];
  });
}

/** Sums the usage by command, and returns the command with the most time. */
function heaviest(usage: readonly Usage[]): Usage | undefined {
  const sums = new Map<string, Usage>();
  for (const { name, calls, us } of usage) {
    const sum = sums.get(name);
    sums.set(name, { name, calls: calls + (sum?.calls ?? 0), us: us + (sum?.us ?? 0) });
  }
  return [...sums.values()].toSorted((a, b) => b.us - a.us)[0];
}
