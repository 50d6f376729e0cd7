/** The headline's sentences about an ongoing outage, its cause, and an outage that has ended. */
import type { Downtime } from '../../analysis/headline/downtime.ts';
import type { Headline } from '../../analysis/headline/headline.ts';
import { lengthUs } from '../../analysis/outcome.ts';
import { countSlots } from '../../charts/slots/slotSegments.ts';
import { formatDuration } from '../../charts/time/formatTime.ts';
import type { T } from '../../i18n/translate.ts';
import type { Access, Outage, OutageReason } from '../../protocol/Availability.ts';
import type { Cast } from './Cast.ts';
import { formatNames } from './formatNames.ts';
import { describeSlots } from './slotWords.ts';

/** These reasons do not affect clients that are already connected. */
const OF_NEW_CONNECTIONS: ReadonlySet<OutageReason> = new Set([
  'maxClients',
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

/** Says what clients cannot do now, and for how long. It is empty if there is no downtime. */
export function describeDowntime({ downtime, outage }: Headline, cast: Cast, t: T): string {
  if (downtime === null) return '';
  const { kind, access, reason } = downtime;
  if (kind === 'starting') return t(`headline.starting_${access}`);
  const what = OF_NEW_CONNECTIONS.has(reason)
    ? t('headline.newConnections')
    : affectedCommands(downtime, outage, cast, t);
  if (outage === null || lengthUs(outage) === 0) return t('headline.unavailable', { what });
  const length = formatDuration(lengthUs(outage));
  if (outage.phases.every((phase) => DELAYS.has(phase.reason)))
    return t('headline.outageBlocked', { what, length });
  return t(cast.hasClients === false ? 'headline.outageIdle' : 'headline.outage', { what, length });
}

function affectedCommands(downtime: Downtime, outage: Outage | null, cast: Cast, t: T): string {
  const { access, shards, slots, nodes } = downtime;
  const [shard = -1, ...others] = shards;
  const to = (target: string): string => t(`headline.${access}To`, { target });
  // The longest outage can be that of a shard whose reason is a less specific one.
  if (outage !== null && !shards.includes(outage.shard)) return t(`headline.${access}Some`);
  const owned = cast.slotsOf?.(nodes[0] ?? -1) ?? [];
  const letters = cast.shardLetters ?? [];
  if (others.length > 0)
    return shards.length < letters.length
      ? to(t('headline.shards', { count: shards.length }))
      : t(`headline.${access}`);
  if (slots > 0 && countSlots(owned) === slots) return to(describeSlots(t, owned));
  if (slots > 0 && cast.isCluster === true) return to(t('headline.slots', { count: slots }));
  return letters.length > 1
    ? to(t('headline.shard', { name: letters[shard] }))
    : t(`headline.${access}`);
}

/** Names the reason for a downtime in one sentence. */
export function describeReason({ reason, nodes, error }: Downtime, cast: Cast, t: T): string {
  if (reason === 'clientErrors') {
    if (cast.hasFixedAddress === true) return t('headline.reason_fixedAddress');
    return t(error === '' ? 'headline.reason_noReply' : 'headline.reason_clientErrors', { error });
  }
  const names = formatNames(nodes, cast.nameOf, t);
  return t(`headline.reason_${reason}`, { names, count: nodes.length });
}

/** Says how long an outage that has ended lasted. The list is empty if there is none to report. */
export function describePastOutage(headline: Headline, cast: Cast, t: T): readonly string[] {
  const { outageUs, clusterDownUs, failover, code, downtime, lost } = headline;
  if (outageUs === null) return [];
  if (outageUs === 0)
    return code === 'replaced' && downtime === null && lost === 0 ? [t('headline.noOutage')] : [];
  const length = formatDuration(outageUs);
  const access: Access = cast.judgedBy ?? 'writes';
  const owner = failover?.outcome === 'won' ? failover.winner : failover?.master;
  const slots = owner === undefined ? [] : (cast.slotsOf?.(owner) ?? []);
  const what =
    slots.length > 0
      ? t(`headline.${access}To`, { target: describeSlots(t, slots) })
      : t(`headline.${access}`);
  const failed = cast.hasClients === false ? 'headline.pastOutageIdle' : 'headline.pastOutage';
  return [
    t(failover === null ? 'headline.lastOutage' : failed, { what, length }),
    ...(clusterDownUs > 0
      ? [t('headline.pastClusterDown', { length: formatDuration(clusterDownUs) })]
      : []),
  ];
}
