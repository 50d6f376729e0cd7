/**
 * Connects new clients to a copy of a simulation, tries a write and a read on every group of slots,
 * and compares the results with the availability observer's answer.
 */
import { finish, Sandbox } from '../../src/analysis/runs/Sandbox.ts';
import { SECOND_US } from '../../src/model/base/timeUnits.ts';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import { availabilityOf, type World } from '../../src/simulator/engine/index.ts';
import { addedLatencyUs, lossPermille } from '../../src/simulator/engine/network/faults.ts';
import { consoleProcess, instanceCount } from '../../src/simulator/engine/clients/instances.ts';
import { isPoweredOff } from '../../src/simulator/engine/kernel/Machine.ts';
import { processAt } from '../../src/simulator/engine/kernel/Process.ts';
import { hasOwnConsole } from '../../src/simulator/engine/network/Network.ts';
import { STALL_US, type Access, type Availability } from '../../src/model/protocol/Availability.ts';
import { Attempt } from './Attempt.ts';
import { Sessions } from './Sessions.ts';
import { slotGroups, type SlotGroup } from './slotGroups.ts';

export interface Probe {
  readonly shard: number;
  readonly access: Access;
  /** The observer's reason at the start, or `available`. */
  readonly predicted: string;
  /** The number of slots on which the client was not served. */
  readonly unserved: number;
  /**
   * The number of migrating slots on which the client was served. That proves nothing about their
   * existing keys, because a source that rejects commands still redirects those for new keys.
   */
  readonly servedMigrating: number;
  /** Whether the observer's answer for the shard, or its master, changed before the client had its result. */
  readonly hasChanged: boolean;
}

/** The round trips for a lookup or two redirections, each with a connection, a login and commands. */
const ROUND_TRIPS = 12;
/** The time that a client waits where lost packets or a full link can delay any reply. */
const UNRELIABLE_US = 60 * SECOND_US;

const SHARDS_MAX = 12;

export function probeShards(original: World): readonly Probe[] {
  const sandbox = Sandbox.ofWorld(engineApi, original);
  const world = sandbox.world as World;
  probeFromInstance(world);
  const before = availabilityOf(world);
  const sessions = new Sessions(sandbox);
  const attempts = sampledGroups(world, before).flatMap((group) =>
    (['writes', 'reads'] as const).map((access) => new Attempt(world, sessions, group, access)),
  );
  const changed = runAttempts(sandbox, sessions, attempts, before);
  const probes = new Map<string, Probe>();
  for (const attempt of attempts) {
    const { access, group, isServed } = attempt;
    const { shard, slots, isMigrating } = group;
    const known = probes.get(`${shard} ${access}`);
    probes.set(`${shard} ${access}`, {
      shard,
      access,
      predicted: reasonOf(before, attempt),
      unserved: (known?.unserved ?? 0) + (isServed ? 0 : slots),
      servedMigrating: (known?.servedMigrating ?? 0) + (isServed && isMigrating ? slots : 0),
      hasChanged: known?.hasChanged === true || changed.has(attempt),
    });
  }
  return [...probes.values()];
}

/** The probes use redis-cli, which is in no site, so it moves to the first instance that has power. */
function probeFromInstance(world: World): void {
  const { net, shells } = world;
  const host = net.instanceHosts
    ?.slice(0, instanceCount(world))
    .find((one) => !isPoweredOff(world, one));
  if (hasOwnConsole(net) && shells[0] && host !== undefined) shells[0] = { ...shells[0], host };
}

/** In a large cluster, the check tries a sample of the available and the unavailable shards. */
function sampledGroups(world: World, { writes }: Availability): readonly SlotGroup[] {
  const groups = slotGroups(world);
  const sample = (shards: readonly { readonly shard: number }[]): readonly number[] =>
    shards
      .filter((_, at) => at % Math.ceil(shards.length / SHARDS_MAX) === 0)
      .map(({ shard }) => shard);
  if (new Set(groups.map(({ shard }) => shard)).size <= SHARDS_MAX) return groups;
  const shards = new Set([...sample(groups), ...sample(writes)]);
  return groups.filter(({ shard }) => shards.has(shard));
}

/** @returns the attempts during which the observer's answer for their shard changed */
function runAttempts(
  sandbox: Sandbox,
  sessions: Sessions,
  attempts: readonly Attempt[],
  before: Availability,
): ReadonlySet<Attempt> {
  const world = sandbox.world as World;
  const { roundTripUs, isReliable } = networkOf(world);
  const promptUs = ROUND_TRIPS * roundTripUs + 2 * STALL_US;
  const sentinelsUs = isReliable ? promptUs : UNRELIABLE_US / 2;
  const changed = new Set<Attempt>();
  const startUs = world.nowUs;
  const firstMasters = new Map(attempts.map((one) => [one, mastersOf(world, one)]));
  for (let waiting = attempts; waiting.length > 0;) {
    finish(sandbox.runTo(world.nowUs + Math.max(roundTripUs, (world.nowUs - startUs) >> 3)));
    sessions.receive();
    const waitedUs = world.nowUs - startUs;
    const now = availabilityOf(world);
    waiting = waiting.filter((attempt) => {
      if (waitedUs >= sentinelsUs) attempt.giveUpOnSentinels();
      if (answerOf(now, attempt) !== answerOf(before, attempt)) changed.add(attempt);
      if (attempt.hasFailed && mastersOf(world, attempt) !== firstMasters.get(attempt))
        changed.add(attempt);
      const isExpected = reasonOf(before, attempt) === 'available' && !changed.has(attempt);
      const limitUs = isExpected && !isReliable ? UNRELIABLE_US : 2 * promptUs;
      return !attempt.isServed && !attempt.hasFailed && waitedUs < limitUs;
    });
  }
  return changed;
}

/**
 * The processes that are masters of an attempt's shard. If one restarts at once, or takes another's
 * place, a client can fail although the shard was available at every moment.
 */
function mastersOf({ servers, shards }: World, { group }: Attempt): string {
  const isOfShard = (node: number): boolean => shards.nodes[node]?.present === group.shard;
  return servers
    .flatMap((server) =>
      server && !server.isReplica && isOfShard(server.process) ? server.runId : [],
    )
    .join();
}

function reasonOf(availability: Availability, { access, group }: Attempt): string {
  return availability[access].find(({ shard }) => shard === group.shard)?.reason ?? 'available';
}

/** Includes the shard's outages, so that a short change between two samples is noticed. */
function answerOf(availability: Availability, { access, group }: Attempt): string {
  const phases = availability.outages
    .filter(({ shard }) => shard === group.shard)
    .flatMap((outage) =>
      outage.phases.filter(({ node, reason }) => node >= 0 || reason === 'noOwner'),
    );
  const slots = availability[access].find(({ shard }) => shard === group.shard)?.slots;
  return `${slots} ${phases.length}`;
}

function networkOf(world: World): { roundTripUs: number; isReliable: boolean } {
  const { net, processes } = world;
  const { options } = net;
  const clientHost = processAt(world, consoleProcess(world))?.host ?? net.clientHost;
  const added = processes.map(
    ({ host }) => addedLatencyUs(net, clientHost, host) + addedLatencyUs(net, host, clientHost),
  );
  const losses = processes.map(
    ({ host }) => lossPermille(net, clientHost, host) + lossPermille(net, host, clientHost),
  );
  return {
    roundTripUs: 2 * (options.clientLatencyUs + options.jitterUs) + Math.max(...added),
    isReliable: Math.max(...losses) === 0 && options.bandwidthBps === 0,
  };
}
