import {
  FIGURE_WIDTHS_PX,
  isHeightMessage,
  writeFigureEmbedCode,
} from '../../../model/formats/figures/figureEmbedCode.ts';

/** Fills the field below an answer with the code that embeds the answer's figure. */
export async function offerEmbedCode(field: HTMLTextAreaElement): Promise<void> {
  const url = `${location.origin}${location.pathname}?embed`;
  const title = document.querySelector('figure')?.ariaLabel ?? 'Slotscope';
  const widths = Object.values(FIGURE_WIDTHS_PX);
  const heights = await Promise.all(widths.map((widthPx) => measureHeight(url, widthPx)));
  field.value = writeFigureEmbedCode(url, title, Math.max(...heights));
  field.addEventListener('focus', () => field.select());
}

function measureHeight(url: string, widthPx: number): Promise<number> {
  const { promise, resolve } = Promise.withResolvers<number>();
  const frame = document.createElement('iframe');
  const onMessage = ({ source, data }: MessageEvent<unknown>): void => {
    if (source !== frame.contentWindow || !isHeightMessage(data)) return;
    removeEventListener('message', onMessage);
    frame.remove();
    resolve(data.height);
  };
  addEventListener('message', onMessage);
  Object.assign(frame, { className: 'measured', width: String(widthPx), src: url });
  document.body.append(frame);
  return promise;
}
