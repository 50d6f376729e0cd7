import { GATE_SEED, samplePairs } from '../samplePairs.ts';
import { isSelected } from './states.ts';

export const LANGUAGES = ['English', 'Chinese'] as const;
export type Language = (typeof LANGUAGES)[number];
/** The gate's fixed sample, or a rotating sample of the others. */
export type Share = 'sample' | 'others';

const SELECTION = process.env['SLOTSCOPE_LAYOUT'];

/** Chooses states or lessons, each with a language. Those of `SLOTSCOPE_LAYOUT` get both languages. */
export function chooseCases<Item extends { readonly name: string }>(
  items: readonly Item[],
  share: Share,
  { inGate, otherCount }: { readonly inGate: readonly string[]; readonly otherCount: number },
): (readonly [Item, Language])[] {
  if (SELECTION)
    return items
      .filter((item) => isSelected(item, SELECTION))
      .flatMap((item) => LANGUAGES.map((language) => [item, language] as const));
  const own = items.filter(({ name }) => inGate.includes(name) === (share === 'sample'));
  return share === 'sample'
    ? samplePairs(own, LANGUAGES, own.length, GATE_SEED)
    : samplePairs(own, LANGUAGES, otherCount);
}
