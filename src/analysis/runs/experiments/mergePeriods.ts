import type { Period } from '../../../model/protocol/Measuring.ts';

/** Joins the periods that overlap or touch, and returns them in time order. */
export function mergePeriods(periods: readonly Period[]): readonly Period[] {
  const merged: [number, number][] = [];
  for (const [fromUs, toUs] of periods.toSorted((a, b) => a[0] - b[0])) {
    const last = merged.at(-1);
    if (last !== undefined && fromUs <= last[1]) last[1] = Math.max(last[1], toUs);
    else merged.push([fromUs, toUs]);
  }
  return merged;
}
