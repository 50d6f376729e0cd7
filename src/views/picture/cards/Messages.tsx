import { useEffect, useRef } from 'react';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import type { Router } from '../../../charts/cards/Router.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { requireSmoothMotion } from '../../../store/link/smoothMotion.ts';
import { selectionStore } from '../../../store/selection.ts';
import { fitCanvas } from '../../../ui/fitCanvas.ts';
import { painters } from '../../../ui/painters.ts';
import { palette } from '../../../ui/palette.ts';
import { packetsOf } from '../ring/packetsOf.ts';
import styles from './Arrows.module.css';
import type { Link } from './CardsModel.ts';
import { drawMessages, messagesOf, type Traffic } from './drawMessages.ts';
import type { PictureSource } from './PictureSource.ts';
import { useFit } from './useFit.ts';

interface MessagesProps {
  readonly source: PictureSource;
  readonly layout: CardsLayout;
  readonly router: Router;
  readonly links: readonly Link[];
  readonly isMain: boolean;
}

/** The canvas on which single packets travel along their links. */
export function Messages({ source, layout, router, links, isMain }: MessagesProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const fit = useFit();
  const [widthPx, heightPx] = [layout.width, layout.height].map((em) =>
    Math.floor(em * layout.fontPx),
  ) as [number, number];
  useEffect(() => {
    let drawn: readonly unknown[] = [];
    return onTick(() => {
      const playback = source.playback();
      const selected = source.isInteractive ? selectionStore.getState().group : NO_NODES;
      const shown = [source.frames.serial, palette(), selected, playback.isPlaying];
      const run = shown.every((one, at) => one === drawn[at]) ? null : source.read();
      if (!run || !canvas.current) return;
      drawn = shown;
      const packets = packetsOf(run, playback.speed, playback.isPlaying);
      const traffic = {
        layout,
        router,
        links,
        fit,
        selected,
        isMain,
        ...run,
        ...playback,
        ...packets,
      };
      paint(canvas.current, widthPx, heightPx, traffic);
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

function paint(
  canvas: HTMLCanvasElement,
  widthPx: number,
  heightPx: number,
  traffic: Traffic,
): void {
  const messages = messagesOf(traffic);
  painters.set(canvas, (context) => drawMessages(context, traffic, messages));
  if (messages.length > 0 || traffic.hasSinglePackets) requireSmoothMotion();
  if (messages.length > 0) {
    const context = fitCanvas(canvas, widthPx, heightPx);
    if (context !== null) drawMessages(context, traffic, messages);
  } else if (canvas.width > 0) {
    // Without pixels, the browser need not blend the canvas into every frame.
    canvas.width = 0;
  }
}
