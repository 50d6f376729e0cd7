import { useEffect, useRef } from 'react';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import type { Router } from '../../../charts/cards/Router.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { selectionStore } from '../../../store/selection.ts';
import { isMotionReduced } from '../../../store/settings.ts';
import { fitCanvas } from '../../../ui/fitCanvas.ts';
import { painters } from '../../../ui/painters.ts';
import { palette } from '../../../ui/palette.ts';
import { packetsOf } from '../ring/packetsOf.ts';
import styles from './Arrows.module.css';
import type { Link } from './CardsModel.ts';
import { drawMessages, type Traffic } from './drawMessages.ts';
import type { PictureSource } from './PictureSource.ts';
import { useFit } from './useFit.ts';

interface MessagesProps {
  readonly source: PictureSource;
  readonly layout: CardsLayout;
  readonly router: Router;
  readonly links: readonly Link[];
  readonly isMain: boolean;
}

/** The canvas on which requests, writes and votes travel along their links. */
export function Messages({ source, layout, router, links, isMain }: MessagesProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const fit = useFit();
  const [widthPx, heightPx] = [layout.width, layout.height].map((em) =>
    Math.floor(em * layout.fontPx),
  ) as [number, number];
  useEffect(() => {
    let drawn: readonly unknown[] = [];
    return onTick((timeMs) => {
      const run = source.read();
      const playback = source.playback();
      const selected = source.isInteractive ? selectionStore.getState().group : NO_NODES;
      const shown = [source.frames.serial, palette(), selected, playback.isPlaying];
      const isAnimated = playback.isPlaying && !isMotionReduced();
      if (!run || !canvas.current || (!isAnimated && shown.every((one, at) => one === drawn[at])))
        return;
      drawn = shown;
      const context = fitCanvas(canvas.current, widthPx, heightPx);
      const traffic: Traffic = {
        layout,
        router,
        links,
        fit,
        selected,
        isMain,
        ...run,
        ...playback,
        ...packetsOf(run, playback.speed, playback.isPlaying),
        timeMs: isAnimated ? timeMs : null,
      };
      if (context !== null) drawMessages(context, traffic);
      painters.set(canvas.current, (other) => drawMessages(other, traffic));
    });
  }, [source, layout, router, links, fit, isMain, widthPx, heightPx]);
  return (
    <canvas
      ref={canvas}
      id={isMain ? 'stage' : undefined}
      className={styles.messages}
      style={{ width: widthPx, height: heightPx }}
      aria-hidden
    />
  );
}

const NO_NODES: readonly number[] = [];
