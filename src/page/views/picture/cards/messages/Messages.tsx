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
import { useFit } from '../useFit.ts';
import { AnimatedMessages, canAnimate } from './AnimatedMessages.ts';
import { drawMessages } from './drawMessages.ts';
import { messagesOf, type DrawnMessage, type CardsTraffic, type SentPacket } from './messagesOf.ts';
import { PacketNews } from './PacketNews.ts';
import type { Workspace } from '../../../../store/session/session.ts';
import { useSession, useWorkspace } from '../../../../store/session/context.ts';
import { readPlayback, readShownRun } from '../pictureState.ts';

interface MessagesProps {
  readonly layout: CardsLayout;
  readonly router: Router;
  readonly links: readonly CardLink[];
  readonly isMain: boolean;
}

/** The single packets that travel along their links. A few slow ones are animated, and others are drawn in every frame. */
export function Messages({ layout, router, links, isMain }: MessagesProps) {
  const session = useSession();
  const workspace = useWorkspace();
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
    const news = new PacketNews(session, () => (drawn = []));
    return onTick(workspace, () => {
      const playback = readPlayback(session);
      const selected = selectionStore.get(session).group;
      const shown = [session.frames.serial, palette(), selected, ...Object.values(playback)];
      const run = shown.every((one, at) => one === drawn[at]) ? null : readShownRun(session);
      if (!run || !canvas.current) return;
      drawn = shown;
      const packets = packetsOf(run, playback.speed, playback.isPlaying);
      const canCapture = workspace.isInteractive && !isLargeCluster(run.summary.nodes.length);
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
      const isWatched = workspace.isInteractive && playback.isPlaying && !playback.isCovered;
      const isLive = isWatched && playback.videoMs === undefined;
      const isAnimated = isLive && messages.length > 0 && canAnimate(messages, playback.speed);
      if (isAnimated) animated.current?.show(traffic, messages, playback.speed);
      else animated.current?.clear();
      // With more frames, a new message appears closer to its sender.
      if (isAnimated || packets.hasSinglePackets) preferSmoothMotion(workspace);
      paint(workspace, canvas.current, widthPx, heightPx, traffic, isAnimated ? [] : messages);
    });
  }, [session, workspace, layout, router, links, fit, isMain, widthPx, heightPx]);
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

function paint(
  workspace: Workspace,
  canvas: HTMLCanvasElement,
  widthPx: number,
  heightPx: number,
  traffic: CardsTraffic,
  messages: readonly DrawnMessage[],
): void {
  if (messages.length > 0) {
    requireSmoothMotion(workspace);
    const context = fitCanvas(canvas, widthPx, heightPx);
    if (context !== null) drawMessages(context, traffic, messages);
  } else if (canvas.width > 0) {
    // Without pixels, the browser need not blend the canvas into every frame.
    canvas.width = 0;
  }
}
