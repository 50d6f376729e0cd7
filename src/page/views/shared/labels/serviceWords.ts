/** The labels of the spans that show a shard's service over time. */
import { lengthUs, longestOutage } from '../../../../model/protocol/failover/outages.ts';
import type { ServiceSpan } from '../../../charts/failover/serviceSpans.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { textEm } from '../../../../model/base/textEm.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import type { T } from '../language/useT.ts';
import type { Access, Outage, OutagePhase } from '../../../../model/protocol/Availability.ts';
import { nameClients } from '../../../../text/sentences/headline/nameSide.ts';

/** What a narrow outage bar gives in preference. With `lengthOnly`, no label gives a reason. */
export type Brief = 'length' | 'reason' | 'lengthOnly';

const REASONS_MAX = 3;

/** Names the reason for a part of an outage, if possible by the error that clients get. */
export function reasonLabel(t: T, { reason, error }: OutagePhase): string {
  switch (reason) {
    case 'down':
    case 'frozen':
    case 'unreachable':
    case 'busy':
    case 'maxClients':
    case 'clientsPaused':
    case 'noOwner':
    case 'wrongAddress':
    case 'unknownMaster':
    case 'stuckMigration':
    case 'slowReplies':
      return t(`failover.reason_${reason}`);
    default:
      return error === '' ? t('failover.reason_clientErrors') : error;
  }
}

/** The phase that takes the most time after `sinceUs`, or the current one if the outage is ongoing. */
export function mainPhase({ phases, toUs, isOver }: Outage, sinceUs = 0): OutagePhase | undefined {
  if (!isOver) return phases.at(-1);
  const lengths = phases.map(
    ({ fromUs }, at) => (phases[at + 1]?.fromUs ?? toUs) - Math.max(fromUs, sinceUs),
  );
  return phases[lengths.indexOf(Math.max(...lengths))];
}

/**
 * Returns a span's alternative labels, from the longest to the shortest.
 *
 * @param brief what a narrow outage bar gives in preference, if both do not fit
 */
export function serviceLabels(
  t: T,
  { look, outage }: ServiceSpan,
  access: Access,
  brief: Brief = 'length',
): readonly string[] {
  if (look === 'served') return [t(`failover.served_${access}`)];
  if (look === 'starting' || look === 'unknown') return [t(`failover.${look}`)];
  if (look !== 'failing') return [t(`failover.writes_${look}`), t(`failover.${look}`)];
  return outage === undefined ? [t('failover.failing')] : outageLabels(t, [outage], brief);
}

/**
 * Returns the alternative labels of a bar that stands for one outage, or for simultaneous outages of
 * several shards. If their lengths differ, the labels give the longest.
 */
export function outageLabels(t: T, outages: readonly Outage[], brief: Brief): readonly string[] {
  const { instances } = longestOutage(outages) as Outage;
  const labels = unnamedLabels(t, outages, brief);
  if (instances === undefined) return labels;
  const clients = nameClients(instances, t);
  return [...labels.map((what) => t('failover.ofClients', { clients, what })), clients];
}

/** Like `outageLabels`, but does not name the clients. */
export function unnamedLabels(t: T, outages: readonly Outage[], brief: Brief): readonly string[] {
  const outage = longestOutage(outages) as Outage;
  const longest = formatDuration(lengthUs(outage));
  const isEqual = outages.every((one) => formatDuration(lengthUs(one)) === longest);
  const length = isEqual ? longest : t('failover.upTo', { length: longest });
  const [ended, ongoing] = isEqual
    ? (['failover.failed', 'failover.ongoing'] as const)
    : (['failover.longestFailed', 'failover.longestOngoing'] as const);
  const whole = t(outage.isOver ? ended : ongoing, { length: longest });
  const slots = outages.length === 1 ? describeExtent(t, outage) : null;
  const what = slots === null ? whole : t('failover.partly', { slots, what: whole });
  if (brief === 'lengthOnly') return [what, slots ?? length];
  const all = reasonsOf(t, outage);
  const mainOf = (one: Outage): string => reasonLabel(t, mainPhase(one) as OutagePhase);
  const main = mainOf(outage);
  if (outages.some((one) => reasonsOf(t, one).join() !== all.join())) {
    const isShared = outages.every((one) => one.isOver && mainOf(one) === main);
    const reasons = t('failover.mainly', { main });
    return [...(isShared ? [t('failover.because', { what, reasons })] : []), what, length];
  }
  const reason =
    all.length === 1 ? main : t(outage.isOver ? 'failover.mainly' : 'failover.atPresent', { main });
  const reasons =
    all.length > REASONS_MAX
      ? reason
      : all.reduce((first, next) => t('failover.reasonsInTurn', { first, next }));
  // The length is that of the whole outage, so it may follow a reason only if that is the only one.
  const hasOneReason = brief === 'reason' && all.length === 1;
  const labels = [
    t('failover.because', { what, reasons }),
    t('failover.because', { what, reasons: reason }),
    ...(hasOneReason ? [t('failover.reasonFor', { reason, length }), reason] : [what]),
    slots ?? length,
  ];
  return [...new Set(labels)].toSorted((a, b) => textEm(b, true) - textEm(a, true));
}

/** Names the slots that an outage affects, or returns null if it affects the whole shard. */
function describeExtent(t: T, outage: Outage): string | null {
  const { extent } = outage;
  if (extent !== undefined)
    return t('failover.slotsOf', {
      slots: formatInteger(extent.slots),
      all: formatInteger(extent.all),
    });
  // The number of slots is not recorded for the past.
  return mainPhase(outage)?.reason === 'stuckMigration' ? t('failover.someSlots') : null;
}

/** Names the different reasons for an outage, in time order. An ongoing one ends with its current reason. */
export function reasonsOf(t: T, { phases, isOver }: Outage): readonly string[] {
  const labels = phases.map((phase) => reasonLabel(t, phase));
  const distinct = [...new Set(labels)];
  return isOver || distinct.at(-1) === labels.at(-1)
    ? distinct
    : [...distinct, ...labels.slice(-1)];
}
