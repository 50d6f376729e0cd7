/** Embeds the page's fonts in an exported image, because an SVG image cannot load other files. */
import { toBinaryString } from '../../../model/base/utf8.ts';
import { FONT_FAMILY, FONT_FILES } from '../fonts.ts';
import { tag } from '../../../model/base/svgMarkup.ts';

/** The text settings of `body` in theme.css, which determine the widths that the page measured. */
const TEXT_RULE = 'text{font-variant-numeric:tabular-nums;font-variant-ligatures:no-contextual}';

/** Returns a `style` element. A font that cannot be fetched is left out. */
export async function embeddedFonts(): Promise<string> {
  const rules = await Promise.all(
    FONT_FILES.map(({ weight, url }) => fontFaceRule(weight, url).catch(() => '')),
  );
  return tag('style', {}, rules.join('') + TEXT_RULE);
}

async function fontFaceRule(weight: string, url: string): Promise<string> {
  const response = await fetch(url);
  if (!response.ok) return '';
  const base64 = btoa(toBinaryString(await response.bytes()));
  const source = `url(data:font/woff2;base64,${base64})`;
  return `@font-face{font-family:${FONT_FAMILY};font-weight:${weight};src:${source}}`;
}
