/** A failover cut into the phases that make its duration, each beside what the configuration promises. */
import { unreachable } from '../../base/assert.ts';
import type { FailoverAnatomy } from '../../protocol/Summary.ts';
import { clusterPhases, clusterPromiseUs } from './clusterPhases.ts';
import type { AnatomyPhase, PhaseName } from './phase.ts';
import { sentinelPhases, sentinelPromiseUs } from './sentinelPhases.ts';

/** Clients are served meanwhile: these go on beside the others, and are no part of the sum. */
const BESIDE: ReadonlySet<PhaseName> = new Set(['spread', 'reconfigure', 'switch']);

/** @param hasClients somebody writes, so that a first write can tell the end of it */
export function anatomyPhases(
  failover: FailoverAnatomy,
  nowUs: number,
  hasClients = true,
): readonly AnatomyPhase[] {
  switch (failover.by) {
    case 'cluster':
      return clusterPhases(failover, nowUs, hasClients);
    case 'sentinels':
      return sentinelPhases(failover, nowUs, hasClients);
    default:
      return unreachable(failover);
  }
}

/** From the fault to the first write that may succeed, by the settings. */
export function promisedTotalUs(
  failover: FailoverAnatomy,
): readonly [minUs: number, maxUs: number] {
  return failover.by === 'cluster' ? clusterPromiseUs(failover) : sentinelPromiseUs(failover);
}

/** The time that the bar's full width stands for: a round one that holds all phases and the promised worst case. */
export function anatomyScaleUs(phases: readonly AnatomyPhase[], promisedMaxUs: number): number {
  const last = phases.reduce((max, one) => Math.max(max, one.endUs), 0);
  const first = phases[0]?.startUs ?? 0;
  return Math.max(promisedMaxUs, (last - first) * 1.04);
}

/** Phases that follow each other: together they are the whole. */
export function summedPhases(phases: readonly AnatomyPhase[]): readonly AnatomyPhase[] {
  return phases.filter(({ name }) => !BESIDE.has(name));
}

/** Whole ms, so that what is shown of the phases adds up to what is shown of the whole. */
export function shownMs(
  { startUs, endUs }: Pick<AnatomyPhase, 'startUs' | 'endUs'>,
  originUs: number,
): number {
  const msAt = (us: number): number => Math.round((us - originUs) / 1_000);
  return msAt(endUs) - msAt(startUs);
}

/** From the fault to the end of the last phase that was reached; -1 = nothing is under way. */
export function wholeEndUs(phases: readonly AnatomyPhase[]): number {
  const summed = summedPhases(phases);
  const isStuck =
    summed.some(({ state }) => state === 'waiting') &&
    !summed.some(({ state }) => state === 'running');
  return isStuck ? -1 : Math.max(...summed.map(({ endUs }) => endUs));
}
