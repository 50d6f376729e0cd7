import { select } from 'd3-selection';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import {
  placeScroll,
  placeTicks,
  type AxisScale,
  type AxisMotion,
  type PlacedTick,
} from '../../../charts/time/placeTicks.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { glide, stopGlide } from '../../../ui/glide.ts';
import { setText } from '../../../ui/setText.ts';
import { useSize } from '../../../ui/useSize.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './TimeAxis.module.css';

interface TimeAxisProps {
  /** Returns the scale for an axis of this width, which is given in em. */
  readonly scale: (widthEm: number) => AxisScale;
  /**
   * Whether the scale changes as the run advances. If so, it is read on every frame without
   * re-rendering.
   */
  readonly isLive?: boolean;
  /** Draws a grid line from each tick to the bottom of the axis's box. */
  readonly hasGrid?: boolean;
  readonly className?: string | undefined;
}

interface AxisSize {
  readonly widthPx: number;
  readonly fontPx: number;
  readonly hasGrid: boolean;
}

type DrawTick = (element: HTMLElement, tick: PlacedTick) => void;

/**
 * The horizontal axis that all charts share. Its labels are rendered as text elements and never
 * overlap.
 */
export function TimeAxis({ scale, isLive = false, hasGrid = false, className }: TimeAxisProps) {
  const workspace = useWorkspace();
  const box = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(box);
  const [fontPx, setFontPx] = useState(0);
  // Reading a style makes the browser compute it, so this is not repeated for each new scale.
  useLayoutEffect(() => {
    if (box.current && width * height > 0)
      setFontPx(Number.parseFloat(getComputedStyle(box.current).fontSize));
  }, [width, height]);
  useEffect(() => {
    const element = box.current;
    if (element === null || width === 0 || fontPx === 0) return undefined;
    let drawn = '';
    const draw = (): void => {
      const current = scale(width / fontPx);
      const stamp = stampOf(current, width);
      if (stamp !== drawn) drawAxis(element, current, { widthPx: width, fontPx, hasGrid });
      drawn = stamp;
    };
    draw();
    return isLive ? onTick(workspace, draw) : undefined;
  }, [workspace, scale, isLive, hasGrid, width, fontPx]);
  useEffect(() => {
    const element = box.current;
    return () => element?.querySelectorAll<HTMLElement>('*').forEach(stopGlide);
  }, []);
  return (
    <div ref={box} className={[styles.axis, className].filter(Boolean).join(' ')}>
      <div />
    </div>
  );
}

/** In slow motion the scale changes in every frame, but this text changes only when a tick would visibly move. */
function stampOf({ domain, ticks, next }: AxisScale, widthPx: number): string {
  const [from, to] = domain;
  const placeOf = (value: number): number => Math.round(((value - from) / (to - from)) * widthPx);
  const ahead = next ? [...next.domain, next.now].map(placeOf) : [];
  return [...ahead, ...ticks.map(({ value, label }) => `${placeOf(value)} ${label}`)].join();
}

/**
 * The ticks of a scrolling axis are on a strip, which moves as a whole. The browser recomputes the
 * style of every animated element in each of its frames, so one animation costs less than twenty.
 */
function drawAxis(axis: HTMLElement, scale: AxisScale, size: AxisSize): void {
  const { widthPx, fontPx, hasGrid } = size;
  const ticks = placeTicks(scale, widthPx, fontPx);
  const scroll = placeScroll(scale, widthPx);
  const strip = axis.firstElementChild as HTMLElement;
  const draw = (tag: 'i' | 'span', all: readonly PlacedTick[], drawOne: DrawTick): void => {
    const isOnStrip = ({ look, anchor }: PlacedTick): boolean =>
      scroll.pxPerMs !== 0 && look !== 'now' && (tag === 'i' || anchor === 'middle');
    const carried = all
      .filter(isOnStrip)
      .map((tick) => ({ ...tick, xPx: tick.xPx - scroll.xPx, pxPerMs: 0 }));
    join(strip, tag, carried, drawOne);
    join(
      axis,
      tag,
      all.filter((tick) => !isOnStrip(tick)),
      drawOne,
    );
  };
  drawLine(strip, scroll);
  draw('i', hasGrid ? ticks : [], drawLine);
  const labels = ticks.filter(({ anchor }) => anchor !== null).toSorted((a, b) => a.xPx - b.xPx);
  draw('span', labels, (label, tick) => drawLabel(label, tick, widthPx));
}

function drawLine(element: HTMLElement, { xPx, pxPerMs }: AxisMotion): void {
  glide(element, xPx, pxPerMs, (px) => `translateX(${px}px)`);
}

/** A tick keeps its elements while it is on the axis, and moving them causes no layout. */
function join(
  parent: HTMLElement,
  tag: 'i' | 'span',
  ticks: readonly PlacedTick[],
  draw: DrawTick,
): void {
  const kept = select(parent).selectChildren<HTMLElement, PlacedTick>(tag).data(ticks, keyOf);
  for (const gone of kept.exit().nodes()) stopGlide(gone);
  kept
    .join((added) => added.append(tag).attr('data-look', ({ look }) => look ?? null))
    .each((tick, at, elements) => draw(elements[at] as HTMLElement, tick));
}

function keyOf({ look, value }: PlacedTick): string {
  return look === 'now' ? look : `${look}/${value}`;
}

/** A label is centred on its tick. At an edge it is shifted inwards just enough to fit. */
function drawLabel(element: HTMLElement, tick: PlacedTick, widthPx: number): void {
  const { label, anchor, xPx, pxPerMs } = tick;
  setText(element, label);
  if (anchor === 'middle') glide(element, xPx, pxPerMs, (px) => `translateX(calc(${px}px - 50%))`);
  else glide(element, xPx, 0, (px) => `translateX(clamp(0px, ${px}px - 50%, ${widthPx}px - 100%))`);
}
