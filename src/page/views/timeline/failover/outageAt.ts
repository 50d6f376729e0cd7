import type { Outage } from '../../../../model/protocol/Availability.ts';

/**
 * Returns an outage as it was at the cursor, if it is still ongoing.
 *
 * @returns undefined for an ongoing outage that begins after the cursor
 */
export function outageAt(outage: Outage, cursorUs: number): Outage | undefined {
  if (outage.isOver || outage.toUs <= cursorUs) return outage;
  const phases = outage.phases.filter(({ fromUs }) => fromUs <= cursorUs);
  // The extent is that of the last phase.
  const { extent: _extent, ...earlier } = outage;
  const known = phases.length === outage.phases.length ? outage : earlier;
  return phases.length === 0 ? undefined : { ...known, toUs: cursorUs, phases };
}
