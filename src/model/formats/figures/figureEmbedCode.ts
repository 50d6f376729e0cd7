/** The HTML that embeds a figure in an article, and the message with which the figure states its height. */
import { isRecord } from '../../base/isRecord.ts';
import { escaped } from '../../base/svgMarkup.ts';

/** The page that plays a figure's link. Each language's folder of the guide has one. */
export const FIGURE_PAGE = 'figure.html';
/** With this query, that page simulates every value of the figure's setting before it reports its height. */
export const PREVIEW_QUERY = '?preview';

/** The widths of an article on a desktop and on a small phone. */
export const FIGURE_WIDTHS_PX = { wide: 700, narrow: 360 } as const;

export interface HeightMessage {
  readonly slotscope: 'height';
  /** The height that the figure needs at this width of its iframe. Both are in px. */
  readonly height: number;
  readonly width: number;
}

/** The reader's fonts may wrap a caption differently, so the iframe has room for another line. */
const SPARE_PX = 24;

/** It avoids the characters & and <, which the editors of some blogs escape. */
const HEIGHT_SCRIPT = [
  "addEventListener('message',function(e){",
  "for(const f of document.querySelectorAll('iframe[data-slotscope]'))",
  "if(f.contentWindow===e.source)if(e.data?.slotscope==='height')",
  "f.style.height=Number(e.data.height)+'px'})",
].join('');

/** @param heightPx the figure's greatest height, which the iframe has if the article runs no script */
export function writeFigureEmbedCode(url: string, title: string, heightPx: number): string {
  const attributes = [
    `title="${escaped(title)}"`,
    `width="${FIGURE_WIDTHS_PX.wide}"`,
    `height="${Math.ceil(heightPx) + SPARE_PX}"`,
    'style="max-width:100%;border:0;border-radius:16px"',
    'loading="lazy"',
    'data-slotscope',
    `src="${escaped(url)}"`,
  ];
  return `<iframe ${attributes.join(' ')}></iframe>\n<script>${HEIGHT_SCRIPT}</script>`;
}

export function isHeightMessage(data: unknown): data is HeightMessage {
  return isRecord(data) && data['slotscope'] === 'height';
}
