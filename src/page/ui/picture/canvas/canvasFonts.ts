/** A canvas has no `font-variant`, so each variant of the page's font is loaded as a family of its own. */
import { FONT_FAMILY, FONT_FILES } from '../../fonts.ts';
import type { MarkupAttributes } from './parseMarkup.ts';

/** The OpenType features of the text rule in `embeddedFonts.ts`, with and without tabular figures. */
const FEATURES = { Tabular: '"calt" 0, "tnum"', Proportional: '"calt" 0' } as const;

let loading: Promise<unknown> | undefined;

/** If a variant cannot be loaded, its text is drawn in the page's font. */
export function loadCanvasFonts(): Promise<unknown> {
  loading ??= Promise.allSettled(
    Object.entries(FEATURES).flatMap(([variant, featureSettings]) =>
      FONT_FILES.map(async ({ weight, url }) => {
        const options = { weight, featureSettings };
        const face = new FontFace(FONT_FAMILY + variant, `url("${url}")`, options);
        document.fonts.add(await face.load());
      }),
    ),
  );
  return loading;
}

export function canvasFontOf(look: MarkupAttributes): string {
  const { 'font-style': slant = '', 'font-weight': weight = '' } = look;
  const { 'font-size': size = '16', 'font-family': families = 'sans-serif' } = look;
  const isProportional = look['style']?.includes('font-variant-numeric:normal') === true;
  const variant: keyof typeof FEATURES = isProportional ? 'Proportional' : 'Tabular';
  const first = families.startsWith(FONT_FAMILY) ? `${FONT_FAMILY}${variant}, ` : '';
  return `${slant} ${weight} ${size}px ${first}${families}`;
}
