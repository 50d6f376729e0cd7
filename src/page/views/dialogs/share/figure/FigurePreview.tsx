import { useEffect, useEffectEvent, useRef, useState, type ReactNode } from 'react';
import {
  FIGURE_WIDTHS_PX,
  isHeightMessage,
  PREVIEW_QUERY,
} from '../../../../../model/formats/figures/figureEmbedCode.ts';
import { useSize } from '../../../../ui/useSize.ts';
import { useLocalized } from '../../../shared/labels/useLocalized.ts';
import { FIGURE_WORDS } from './figureWords.ts';

export type PreviewSize = keyof typeof FIGURE_WIDTHS_PX;

type Heights = Readonly<Partial<Record<PreviewSize, number>>>;

interface FigurePreviewProps {
  readonly url: string;
  readonly size: PreviewSize;
  /** Receives the greater of the figure's heights at the two widths, or null if the figure has failed. */
  readonly onMeasured: (heightPx: number | null) => void;
}

const SIZES = Object.keys(FIGURE_WIDTHS_PX) as readonly PreviewSize[];

/** The page that readers will get. It is hidden until it has reported its height at both widths. */
export function FigurePreview({ url, size, onMeasured }: FigurePreviewProps): ReactNode {
  const localized = useLocalized();
  const room = useRef<HTMLDivElement>(null);
  const frame = useRef<HTMLIFrameElement>(null);
  const { width, height } = useSize(room);
  const [heights, setHeights] = useState<Heights>({});
  const unmeasured = SIZES.findLast((one) => heights[one] === undefined);
  const onMessage = useEffectEvent(({ source, data }: MessageEvent<unknown>): void => {
    if (source !== frame.current?.contentWindow || !isHeightMessage(data)) return;
    // A zoomed browser can round the width.
    const measured = SIZES.find((one) => Math.abs(FIGURE_WIDTHS_PX[one] - data.width) <= 2);
    if (measured === undefined) return;
    const all = { ...heights, [measured]: data.height };
    setHeights((before) => ({ ...before, [measured]: data.height }));
    const hasFailed = frame.current.contentDocument?.querySelector('[data-status="failed"]');
    if (SIZES.every((one) => one in all))
      onMeasured(hasFailed ? null : Math.max(...Object.values(all)));
  });
  useEffect(() => {
    addEventListener('message', onMessage);
    return () => removeEventListener('message', onMessage);
  }, []);
  const widthPx = FIGURE_WIDTHS_PX[unmeasured ?? size];
  const heightPx = heights[size] ?? height;
  const scale = Math.min(1, width / widthPx, height / heightPx) || 1;
  return (
    <div ref={room} className="figure-room">
      {unmeasured && <output>{localized(FIGURE_WORDS.working)}</output>}
      <iframe
        ref={frame}
        src={url.replace('#', `${PREVIEW_QUERY}#`)}
        title={localized(FIGURE_WORDS.preview)}
        width={widthPx}
        height={heightPx}
        inert={unmeasured !== undefined}
        style={{ transform: `translateX(-50%) scale(${scale})` }}
      />
    </div>
  );
}
