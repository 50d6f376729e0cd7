/**
 * Makes a random run use the features of the newer servers: atomic slot migration, graceful shutdown
 * and Valkey's optional directives. A run on Redis 7.0 is not changed.
 */
import { SLOT_COUNT } from '../../src/base/slotCount.ts';
import { ATOMIC_FLAG, MOVE_SLOTS } from '../../src/protocol/isOperatorLine.ts';
import { profileNamed } from '../../src/protocol/servers/profiles.ts';
import { DEFAULT_SERVER } from '../../src/protocol/servers/serverNames.ts';
import type { WorldInput } from '../../src/protocol/WorldInput.ts';
import { randomSourceOf } from './drawFaults.ts';
import type { Swarm } from './drawSwarm.ts';
import { below, chance, pick, type RandomSource } from './RandomSource.ts';

/** The wait for replicas in a shutdown, in seconds. It must be short enough for the run to recover. */
const SHUTDOWN_SECONDS = 1;

export function withNewerFeatures(swarm: Swarm): Swarm {
  const { setup } = swarm;
  const { rules } = profileNamed(setup.server);
  if ((setup.server ?? DEFAULT_SERVER) === DEFAULT_SERVER) return swarm;
  const hasAtomic = rules.sourceStartsMigration || rules.targetStartsMigration;
  const random = randomSourceOf(swarm, 'newer features');
  const config: Record<string, string> = {
    ...setup.config,
    'shutdown-timeout': String(SHUTDOWN_SECONDS),
    // A slow snapshot lets faults hit migrations and full syncs.
    'rdb-key-save-delay': pick(random, ['0', '0', '200']),
  };
  if (rules.failoverOnShutdown && chance(random, 50)) config['shutdown-on-sigterm'] = 'failover';
  if (rules.dualChannel && chance(random, 50)) config['dual-channel-replication-enabled'] = 'yes';
  const inputs = swarm.inputs.map(({ atUs, input }) => ({
    atUs,
    input:
      hasAtomic || input.type === 'node.kill' ? newerInput(random, input, setup.shards) : input,
  }));
  const exitsUs = (SHUTDOWN_SECONDS + 1) * 1_000_000;
  return { ...swarm, setup: { ...setup, config }, inputs, exitsUs };
}

/** Turns some kills into graceful shutdowns, and some reshards into atomic migrations. */
function newerInput(random: RandomSource, input: WorldInput, shards: number): WorldInput {
  if (input.type === 'node.kill' && chance(random, 40))
    return { type: 'node.shutdown', node: input.node };
  if (input.type !== 'console.command' || input.argv[2] !== 'reshard' || !chance(random, 60))
    return input;
  const option = (name: string): string => input.argv[input.argv.indexOf(name) + 1] ?? '';
  // The slots start in the range that the source had at first. They may have other owners by now.
  const source = Number(option('--cluster-from').slice(1));
  const first = Math.ceil((SLOT_COUNT * source) / shards) + below(random, 1_000);
  const slots = `${first}-${first + Number(option('--cluster-slots')) - 1}`;
  const argv = [MOVE_SLOTS, ATOMIC_FLAG, option('reshard'), option('--cluster-to'), slots];
  return { ...input, argv };
}
