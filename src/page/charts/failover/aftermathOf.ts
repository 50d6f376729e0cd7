/** Finds the consequences of a failover that come after its last phase. */
import type { MarkTrack } from '../timeline/MarkTrack.ts';
import { readRole, type TimelineModel } from '../timeline/TimelineModel.ts';
import type { Episode } from '../../../model/protocol/failover/Episode.ts';
import type { Aftermath } from './frameEpisode.ts';
import type { ServiceSpan } from './serviceSpans.ts';

/** While a network fault lasts, this fraction of the failover's duration is shown after its end. */
const UNHEALED_SHARE = 0.5;

/**
 * The consequences are the end of a network fault, the old master's demotion after it, the loss of
 * writes, later periods of unsafe writes, and the first write of a real client. An ongoing outage of
 * any shard counts too.
 *
 * @param service the service of all shards
 * @param nextUs the start of the next failover, or Infinity. Later events belong to that one.
 */
export function aftermathOf(
  { startUs, endUs: overUs, master, isReplaced, source }: Episode,
  { faultSpans, shards, lanes }: TimelineModel,
  service: readonly ServiceSpan[],
  nextUs: number,
): Aftermath {
  const heals = faultSpans
    .filter((span) => typeof span.fault === 'number' && span.startUs <= startUs)
    .flatMap(({ endUs }) => (endUs > startUs ? endUs : []));
  const isUnhealed = heals.includes(Infinity) && overUs >= 0;
  const role = lanes.find(({ node }) => node === master)?.role;
  const demotedUs = role?.starts.find(
    (atUs, at) => atUs > startUs && !readRole(role.values[at] ?? 0).isMaster,
  );
  const unsafe = service.filter(({ look }) => look === 'atRisk' || look === 'lost');
  const times = [
    source.kind === 'automatic' ? (source.failover.externalWriteAtUs ?? -1) : -1,
    ...heals,
    isUnhealed ? overUs + (overUs - startUs) * UNHEALED_SHARE : -1,
    ...(isReplaced && heals.length > 0 && demotedUs !== undefined ? [demotedUs] : []),
    ...shards.flatMap(({ lost }) => timesOf(lost)),
    ...unsafe.map(({ toUs }) => toUs),
  ];
  const now = service.at(-1)?.look;
  return {
    lastUs: times.reduce((last, atUs) => (atUs < nextUs ? Math.max(last, atUs) : last), -1),
    isOngoing: nextUs === Infinity && (now === 'failing' || now === 'atRisk'),
    // An outage that goes on after the heal must stay in view.
    awaitsHeal: heals.includes(Infinity) || (heals.length > 0 && now !== 'failing'),
  };
}

function timesOf({ times, count }: MarkTrack): readonly number[] {
  return [...times.subarray(0, count)];
}
