/**
 * The logarithmic speed scale: three steps per decade from 1/1000 to 1000, followed by "as fast as
 * possible".
 */
const STEPS = [1, 2, 5] as const;
const DECADES = 6;

/**
 * The speeds in the menus, where 0 means as fast as possible. The keyboard shortcuts also select
 * the speeds in between.
 */
export const SPEEDS = [0.001, 0.01, 0.1, 0.5, 1, 2, 10, 100, 0] as const;

/** The position of the unlimited speed ("as fast as possible") on the speed scale. */
export const POSITION_MAX = DECADES * STEPS.length + 1;

/** @returns simulated seconds per wall-clock second, or 0 for as fast as possible */
export function speedAt(position: number): number {
  if (position >= POSITION_MAX) return 0;
  const decade = Math.floor(position / STEPS.length) - DECADES / 2;
  return Number(((STEPS[position % STEPS.length] ?? 1) * 10 ** decade).toPrecision(1));
}

export function positionOf(speed: number): number {
  if (speed <= 0) return POSITION_MAX;
  let best = 0;
  for (let position = 0; position < POSITION_MAX; position++)
    if (distance(speedAt(position), speed) < distance(speedAt(best), speed)) best = position;
  return best;
}

/** Formats a speed as `1/200×`, `1×` or `50×`. The caller labels the unlimited speed. */
export function speedText(speed: number): string {
  // A measured speed between a half and one is not a simple fraction, so show it as a decimal.
  const isNearOne = speed > 0.5 && speed < 1;
  if (isNearOne) return `${Number(Math.min(0.99, speed).toPrecision(2))}×`;
  return speed < 1 ? `1/${Math.round(1 / speed)}×` : `${Number(speed.toPrecision(3))}×`;
}

function distance(a: number, b: number): number {
  return Math.abs(Math.log(a) - Math.log(b));
}
