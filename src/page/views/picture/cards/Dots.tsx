/**
 * The dots that travel along the links. Each is animated by a transform, which the browser's
 * compositor runs without the main thread.
 */
import { memo, useLayoutEffect, useRef, useSyncExternalStore } from 'react';
import { waypointsOf } from '../../../charts/cards/routeMotion.ts';
import type { Router } from '../../../charts/cards/Router.ts';
import styles from './Arrows.module.css';
import type { CardLink } from './CardsModel.ts';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import { routeOf } from './chooseLinks.ts';
import { keyframesOf } from './keyframesOf.ts';
import { listDots, type LinkDots } from './listDots.ts';
import { useBound, useSession } from '../../../store/session/context.ts';
import { subscribeToPicture } from './pictureState.ts';

const TRAVEL_MS = 1_700;
/** The dots of neighbouring links are this share of the way apart, so that they do not move in step. */
const STAGGER = 0.37;

interface DotsProps {
  readonly router: Router;
  readonly links: readonly CardLink[];
  readonly fontPx: number;
}

export function Dots({ router, links, fontPx }: DotsProps) {
  const session = useSession();
  const subscribe = useBound(subscribeToPicture, session);
  // The dots are compared as text, so that they render only when their number changes.
  const read = (): string => JSON.stringify(listDots(session, links, router));
  const listed = useSyncExternalStore(subscribe, read, () => '[]');
  return (JSON.parse(listed) as readonly LinkDots[]).flatMap(({ from, to, kind, shard, count }) =>
    Array.from({ length: count }, (_, dot) => (
      <Dot
        key={`${kind} ${from} ${to} ${dot}`}
        {...{ router, from, to, kind, shard, fontPx }}
        isReply={kind === 'client' && dot % 2 === 1}
        phase={Math.abs(to) * STAGGER + dot / count}
      />
    )),
  );
}

interface DotProps extends Omit<LinkDots, 'count'>, Pick<DotsProps, 'router' | 'fontPx'> {
  /** The share of the way that the dot has come at the start of the document's timeline. */
  readonly phase: number;
  readonly isReply: boolean;
}

const Dot = memo(function Dot({ router, from, to, kind, shard, fontPx, phase, isReply }: DotProps) {
  const session = useSession();
  const dot = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const route = routeOf(router, { kind, from, to }) ?? [];
    const timing = { duration: TRAVEL_MS, iterations: Infinity, iterationStart: phase };
    const animation = dot.current?.animate(
      keyframesOf(waypointsOf(isReply ? route.toReversed() : route), fontPx),
      timing,
    );
    // A common start keeps the dots of a link evenly spaced, whenever each of them was added.
    if (animation) animation.startTime = 0;
    return () => animation?.cancel();
  }, [router, from, to, kind, fontPx, phase, isReply]);
  return (
    <i
      ref={dot}
      className={styles.dot}
      style={hueOfShard(session, shard)}
      data-reply={isReply || undefined}
      data-dot={`${kind} ${from} ${to}`}
      aria-hidden
    />
  );
});
