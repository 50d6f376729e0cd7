import { SAMPLE_SEED, sampleOf } from '../support/sampleOf.ts';

/** The gate's samples do not rotate. */
export const GATE_SEED = 0;

/**
 * Chooses `count` items, and gives them the variants in turn, such as languages or screens.
 * Consecutive seeds cover every pair, and so does a sweep.
 */
export function samplePairs<Item, Variant>(
  items: readonly Item[],
  variants: readonly Variant[],
  count = items.length,
  seed = SAMPLE_SEED,
): (readonly [Item, Variant])[] {
  const round = Math.floor(seed / items.length);
  return sampleOf(items, count, seed).flatMap((item, at) =>
    sampleOf(variants, 1, at + round).map((variant) => [item, variant] as const),
  );
}
