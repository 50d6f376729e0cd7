/**
 * Divides a run into the periods in which some shards were served, failing or starting, or accepted
 * writes that are no longer safe. Every chart of service over time draws these spans.
 */
import { STALL_US, type Outage } from '../../../model/protocol/Availability.ts';
import type { WhatIfOutcome } from '../../../model/protocol/Diagnosis.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { LanePeriod } from './laneSpans.ts';
import { usedShards } from './serviceNow.ts';
import type { DeploymentSummary } from '../../../model/protocol/DeploymentSummary.ts';

/**
 * The looks from best to worst. If several apply at one time, the worst is shown. A period is
 * `served` only if the shards were available, and none of its writes is at risk or lost.
 */
export const SERVICE_LOOKS = [
  'served',
  'unknown',
  'starting',
  'atRisk',
  'lost',
  'failing',
] as const;
export type ServiceLook = (typeof SERVICE_LOOKS)[number];

export interface ServiceSpan extends LanePeriod {
  readonly look: ServiceLook;
  /** The longest outage in a `failing` span. */
  readonly outage?: Outage;
}

export type ServiceFacts = Pick<
  RunSummary,
  'nowUs' | 'availability' | 'unsafeTimes' | 'nodes' | 'slots' | 'deployment'
>;

/** @returns spans in time order, without gaps or overlaps, from 0 to Infinity */
export function serviceSpans(
  summary: ServiceFacts,
  shards: ReadonlySet<number>,
): readonly ServiceSpan[] {
  const { availability, deployment, unsafeTimes, nowUs } = summary;
  const isOwn = ({ shard }: { readonly shard: number }): boolean => shards.has(shard);
  // A summary does not say when a shard lost its slots, so none of its past counts as served.
  const knownFromUs = !usedShards(summary).isDisjointFrom(shards)
    ? Math.max(availability.completeFromUs, unsafeTimes.completeFromUs)
    : Infinity;
  const startups = availability.startupEndUs.filter((_, shard) => shards.has(shard));
  const startedUs = startups.includes(-1) ? Infinity : Math.max(0, ...startups);
  const spans = overlaid([
    { look: 'unknown', fromUs: 0, toUs: knownFromUs },
    ...outOfService(deployment),
    // A deployment that entered service later had finished its startup by then.
    { look: 'starting', fromUs: 0, toUs: deployment.serviceFromUs === 0 ? startedUs : 0 },
    ...unsafeTimes.periods
      .filter(isOwn)
      .map(({ status, fromUs, toUs }) => ({ look: status, fromUs, toUs })),
    ...availability.outages.filter(isOwn).map((outage): ServiceSpan => ({
      look: 'failing',
      fromUs: outage.fromUs,
      toUs: outage.isOver ? outage.toUs : Infinity,
      outage,
    })),
  ]);
  return joined(spans.map((span, at) => withoutSliver(span, spans[at - 1], nowUs)));
}

/** Nothing is measured while a deployment is being built, or after it has been shut down. */
function outOfService({
  serviceFromUs,
  serviceUntilUs,
}: DeploymentSummary): readonly ServiceSpan[] {
  return [
    { look: 'unknown', fromUs: 0, toUs: serviceFromUs < 0 ? Infinity : serviceFromUs },
    { look: 'unknown', fromUs: serviceUntilUs < 0 ? Infinity : serviceUntilUs, toUs: Infinity },
  ];
}

/**
 * Returns the service of all shards in a what-if simulation that starts at `atUs`. Such a simulation
 * does not report when its unsafe writes were accepted. If it has any, no period counts as served.
 */
export function whatIfSpans(
  { outages, newlyLost, newlyAtRisk }: Pick<WhatIfOutcome, 'outages' | 'newlyLost' | 'newlyAtRisk'>,
  atUs: number,
): readonly ServiceSpan[] {
  return overlaid([
    { look: 'unknown', fromUs: 0, toUs: newlyLost + newlyAtRisk === 0 ? atUs : Infinity },
    ...outages.map(([fromUs, toUs]): ServiceSpan => ({
      look: 'failing',
      fromUs: atUs + fromUs,
      toUs: atUs + toUs,
    })),
  ]);
}

/** Flattens overlapping spans, so that the worst look wins. The time that none covers is `served`. */
export function overlaid(layers: readonly ServiceSpan[]): readonly ServiceSpan[] {
  const edges = layers
    .filter(({ fromUs, toUs }) => fromUs < toUs)
    .flatMap((layer) => [
      { atUs: layer.fromUs, by: 1, layer },
      { atUs: layer.toUs, by: -1, layer },
    ])
    .toSorted((a, b) => (a.atUs === b.atUs ? 0 : a.atUs - b.atUs));
  const depths = new Map<ServiceLook, number>();
  const spans: ServiceSpan[] = [];
  let fromUs = 0;
  const failing = new Set<ServiceSpan>();
  const closeAt = (toUs: number): void => {
    if (toUs <= fromUs) return;
    const looks = SERVICE_LOOKS.filter((one) => (depths.get(one) ?? 0) > 0);
    const outages = [...failing].map((layer) => layer.outage);
    // While only some clients fail, the unsafe writes of the others stay visible.
    const isPartial = outages.every((one) => one?.instances !== undefined);
    const look = (isPartial ? looks.findLast(isUnsafe) : undefined) ?? looks.at(-1) ?? 'served';
    const outage = look === 'failing' ? outages.reduce(longer, undefined) : undefined;
    spans.push({ fromUs, toUs, look, ...(outage && { outage }) });
    fromUs = toUs;
  };
  for (const { atUs, by, layer } of edges) {
    closeAt(atUs);
    depths.set(layer.look, (depths.get(layer.look) ?? 0) + by);
    if (by < 0) failing.delete(layer);
    else if (layer.look === 'failing') failing.add(layer);
  }
  closeAt(Infinity);
  return joined(spans);
}

/**
 * An unsafe period ends with its last write. The short wait for the next write is not evidence that
 * writes are safe again, so it belongs to that period.
 */
function withoutSliver(
  span: ServiceSpan,
  before: ServiceSpan | undefined,
  nowUs: number,
): ServiceSpan {
  const { look, fromUs, toUs, outage } = span;
  const hasWrites = look === 'served' || outage?.instances !== undefined;
  const isShort = hasWrites && Math.min(toUs, nowUs) - fromUs < STALL_US;
  return isShort && before && isUnsafe(before.look) ? { fromUs, toUs, look: before.look } : span;
}

function isUnsafe(look: ServiceLook): boolean {
  return look === 'atRisk' || look === 'lost';
}

function joined(spans: readonly ServiceSpan[]): readonly ServiceSpan[] {
  const result: ServiceSpan[] = [];
  for (const span of spans) {
    const last = result.at(-1);
    const outage = longer(last?.outage, span.outage);
    const isOfOthers = last?.outage?.instances?.join() !== span.outage?.instances?.join();
    if (last?.look !== span.look || isOfOthers) result.push(span);
    else result[result.length - 1] = { ...last, toUs: span.toUs, ...(outage && { outage }) };
  }
  return result;
}

function longer(a: Outage | undefined, b: Outage | undefined): Outage | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return b.toUs - b.fromUs > a.toUs - a.fromUs ? b : a;
}
