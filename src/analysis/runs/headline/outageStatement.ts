/** States which commands fail now, and for how long they have. */
import type { Availability, Outage, OutageReason } from '../../../model/protocol/Availability.ts';
import { lengthUs } from '../../../model/protocol/failover/outages.ts';
import { isClusterDown, type Downtime } from './downtime.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import type { Affected, OutageStatement } from './Statement.ts';

/** These reasons do not affect clients that are already connected. */
const OF_NEW_CONNECTIONS: ReadonlySet<OutageReason> = new Set([
  'maxClients',
  'notBound',
  'protectedMode',
  'noAuth',
  'wrongAddress',
  'unknownMaster',
]);
/** These reasons only delay a command. */
const DELAYS: ReadonlySet<OutageReason> = new Set([
  'frozen',
  'busy',
  'clientsPaused',
  'slowReplies',
]);
const NO_MASTER: ReadonlySet<OutageReason> = new Set(['down', 'frozen']);

export function outageStatement(facts: HeadlineFacts, downtime: Downtime): OutageStatement {
  const { availability, clients } = facts.summary;
  const { access, shard, slots, outage, otherShards } = downtime;
  const isBlocked = outage?.phases.every(({ reason }) => DELAYS.has(reason)) === true;
  const instances =
    outage === null
      ? availability[access].find((one) => one.shard === shard)?.instances
      : failingInstances(outage, availability);
  return {
    kind: 'outage',
    affected: {
      access,
      shard,
      slots,
      scope: scopeOf(facts, downtime),
      ...(instances && { instances }),
    },
    effect: isBlocked ? 'blocked' : clients.clients > 0 ? 'failing' : 'unavailable',
    lengthUs: lengthUs(outage) || null,
    otherShards,
    masterless: availability[access].flatMap((one) => (NO_MASTER.has(one.reason) ? one.shard : [])),
    isClusterDown: isClusterDown(availability),
  };
}

/** Some of the instances that share an outage may have just recovered. Returns undefined for all. */
function failingInstances(
  { shard, instances }: Outage,
  { failingByInstance = [] }: Availability,
): readonly number[] | undefined {
  const failing = failingByInstance.flatMap((shards, instance) =>
    shards.includes(shard) && (instances?.includes(instance) ?? true) ? instance : [],
  );
  return failing.length > 0 && failing.length < failingByInstance.length ? failing : instances;
}

function scopeOf(
  { summary, nodes: all, isCluster }: HeadlineFacts,
  { reason, slots, nodes }: Downtime,
): Affected['scope'] {
  if (OF_NEW_CONNECTIONS.has(reason)) return 'newConnections';
  const isPartial = reason === 'noOwner' || slots < (all[nodes[0] ?? -1]?.slots ?? 0);
  if (isCluster && slots > 0 && isPartial) return 'slots';
  if (summary.shards.length <= 1) return 'all';
  return isCluster ? 'shard' : 'group';
}
