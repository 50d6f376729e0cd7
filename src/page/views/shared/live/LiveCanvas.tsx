import { useEffect, useRef } from 'react';
import { fitCanvas } from '../../../ui/fitCanvas.ts';
import styles from './LiveCanvas.module.css';
import { painters, type Painter } from '../../../ui/painters.ts';
import { palette } from '../../../ui/palette.ts';
import { useTextScale } from '../../../ui/textScale.ts';
import { useIsSeen } from '../../../ui/useIsSeen.ts';
import { useSize } from '../../../ui/useSize.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import type { Surface } from '../../../ui/Surface.ts';

interface LiveCanvasProps {
  /**
   * Returns a value that changes whenever the drawing needs updating. The canvas is not redrawn if
   * this value, the size and the theme are all unchanged.
   */
  readonly stamp: () => string;
  readonly draw: (surface: Surface) => void;
  /** Set if the drawing has labels. Presentation mode then magnifies it as it enlarges text. */
  readonly hasText?: boolean;
  readonly className?: string | undefined;
}

/**
 * A canvas that fills its container and is redrawn in the page's animation loop only when stale. It
 * is invisible to screen readers, so the caller must provide a label and a text alternative.
 */
export function LiveCanvas({ stamp, draw, hasText = false, className }: LiveCanvasProps) {
  const workspace = useWorkspace();
  const box = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const { width, height } = useSize(box);
  const isSeen = useIsSeen(box);
  const textScale = useTextScale(box);
  const scale = hasText ? textScale : 1;
  const drawn = useRef('');
  // Subscribing again after each render also wakes the animation loop.
  useEffect(() =>
    onTick(workspace, () => {
      if (canvas.current === null || !isSeen.current || width === 0 || height === 0) return;
      const theme = palette();
      const key = `${stamp()}|${width}×${height}×${devicePixelRatio}×${scale}|${theme.version}`;
      if (key === drawn.current) return;
      drawn.current = key;
      const context = fitCanvas(canvas.current, width, height);
      if (context === null) return;
      const paint: Painter = (on) => {
        on.save();
        on.scale(scale, scale);
        draw({ context: on, palette: theme, width: width / scale, height: height / scale });
        on.restore();
      };
      context.clearRect(0, 0, width, height);
      paint(context);
      painters.set(canvas.current, paint);
    }),
  );
  return (
    <div ref={box} className={[styles.box, className].filter(Boolean).join(' ')}>
      <canvas ref={canvas} className={styles.canvas} aria-hidden />
    </div>
  );
}
