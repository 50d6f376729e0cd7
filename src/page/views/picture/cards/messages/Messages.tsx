import { useEffect, useMemo, useRef } from 'react';
import type { CardsLayout } from '../../../../charts/cards/CardsLayout.ts';
import { clipAround } from '../../../../charts/cards/clipAround.ts';
import type { Router } from '../../../../charts/cards/Router.ts';
import { isLargeCluster } from '../../../../charts/large/isLargeCluster.ts';
import { onTick } from '../../../../store/link/frameLoop.ts';
import { preferSmoothMotion, requireSmoothMotion } from '../../../../store/link/smoothMotion.ts';
import { selectionStore } from '../../../../store/selection.ts';
import { fitCanvas } from '../../../../ui/fitCanvas.ts';
import { painters } from '../../../../ui/painters.ts';
import { palette } from '../../../../ui/palette.ts';
import { packetsOf } from '../../packets/packetsOf.ts';
import styles from '../Arrows.module.css';
import type { CardLink } from '../CardsModel.ts';
import type { PictureSource } from '../PictureSource.ts';
import { useFit } from '../useFit.ts';
import { AnimatedMessages, canAnimate } from './AnimatedMessages.ts';
import { drawMessages } from './drawMessages.ts';
import { messagesOf, type DrawnMessage, type CardsTraffic, type SentPacket } from './messagesOf.ts';
import { PacketNews } from './PacketNews.ts';

interface MessagesProps {
  readonly source: PictureSource;
  readonly layout: CardsLayout;
  readonly router: Router;
  readonly links: readonly CardLink[];
  readonly isMain: boolean;
}

/** The single packets that travel along their links. A few slow ones are animated, and others are drawn in every frame. */
export function Messages({ source, layout, router, links, isMain }: MessagesProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const layer = useRef<HTMLDivElement>(null);
  const animated = useRef<AnimatedMessages>(null);
  const fit = useFit();
  // A symbol is wider than its link, so it passes beneath every part that has text.
  const clipPath = useMemo(() => clipAround(router.obstacles, layout), [router, layout]);
  const [widthPx, heightPx] = [layout.width, layout.height].map((em) =>
    Math.floor(em * layout.fontPx),
  ) as [number, number];
  useEffect(() => {
    const messages = layer.current && new AnimatedMessages(layer.current);
    animated.current = messages;
    return () => messages?.clear();
  }, []);
  useEffect(() => {
    let drawn: readonly unknown[] = [];
    const news = new PacketNews(() => (drawn = []));
    return onTick(() => {
      const playback = source.playback();
      const selected = source.isInteractive ? selectionStore.getState().group : NO_NODES;
      const shown = [source.frames.serial, palette(), selected, ...Object.values(playback)];
      const run = shown.every((one, at) => one === drawn[at]) ? null : source.read();
      if (!run || !canvas.current) return;
      drawn = shown;
      const packets = packetsOf(run, playback.speed, playback.isPlaying);
      const canCapture = source.isInteractive && !isLargeCluster(run.summary.nodes.length);
      const traffic = {
        hasNews: canCapture ? (packet: SentPacket) => news.has(run.summary, packet) : undefined,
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
      const messages = messagesOf(traffic);
      painters.set(canvas.current, (context) => drawMessages(context, traffic, messages));
      const isWatched = source.isInteractive && playback.isPlaying && !playback.isCovered;
      const isLive = isWatched && playback.videoMs === undefined;
      const isAnimated = isLive && messages.length > 0 && canAnimate(messages, playback.speed);
      if (isAnimated) animated.current?.show(traffic, messages, playback.speed);
      else animated.current?.clear();
      // With more frames, a new message appears closer to its sender.
      if (isAnimated || packets.hasSinglePackets) preferSmoothMotion();
      paint(canvas.current, widthPx, heightPx, traffic, isAnimated ? [] : messages);
    });
  }, [source, layout, router, links, fit, isMain, widthPx, heightPx]);
  return (
    <>
      <canvas
        ref={canvas}
        id={isMain ? 'stage' : undefined}
        className={styles.messages}
        style={{ width: widthPx, height: heightPx, clipPath }}
        aria-hidden
      />
      <div
        ref={layer}
        className={styles.animated}
        style={{ clipPath }}
        data-no-picture
        aria-hidden
      />
    </>
  );
}

const NO_NODES: readonly number[] = [];

function paint(
  canvas: HTMLCanvasElement,
  widthPx: number,
  heightPx: number,
  traffic: CardsTraffic,
  messages: readonly DrawnMessage[],
): void {
  if (messages.length > 0) {
    requireSmoothMotion();
    const context = fitCanvas(canvas, widthPx, heightPx);
    if (context !== null) drawMessages(context, traffic, messages);
  } else if (canvas.width > 0) {
    // Without pixels, the browser need not blend the canvas into every frame.
    canvas.width = 0;
  }
}
