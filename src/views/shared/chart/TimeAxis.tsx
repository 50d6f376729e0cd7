import { select } from 'd3-selection';
import { useEffect, useRef } from 'react';
import { placeTicks, type AxisScale, type PlacedTick } from '../../../charts/time/placeTicks.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { useSize } from '../../../ui/useSize.ts';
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

/**
 * The horizontal axis that all charts share. Its labels are rendered as text elements and never
 * overlap.
 */
export function TimeAxis({ scale, isLive = false, hasGrid = false, className }: TimeAxisProps) {
  const box = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(box);
  useEffect(() => {
    const element = box.current;
    if (element === null || width === 0) return undefined;
    const fontPx = Number.parseFloat(getComputedStyle(element).fontSize);
    let drawn = '';
    const draw = (): void => {
      const current = scale(width / fontPx);
      const stamp = JSON.stringify(current);
      if (stamp !== drawn) drawTicks(element, placeTicks(current, width, fontPx), hasGrid);
      drawn = stamp;
    };
    draw();
    return isLive ? onTick(draw) : undefined;
  }, [scale, isLive, hasGrid, width, height]);
  return <div ref={box} className={[styles.axis, className].filter(Boolean).join(' ')} />;
}

function drawTicks(element: HTMLElement, ticks: readonly PlacedTick[], hasGrid: boolean): void {
  const axis = select(element);
  axis
    .selectAll('i')
    .data(hasGrid ? ticks : [])
    .join('i')
    .attr('data-look', ({ look }) => look ?? null)
    .style('left', ({ xPx }) => `${Math.round(xPx)}px`);
  const labelled = ticks.filter(({ anchor }) => anchor !== null);
  axis
    .selectAll('span')
    .data(labelled.toSorted((a, b) => a.xPx - b.xPx))
    .join('span')
    .attr('data-look', ({ look }) => look ?? null)
    .attr('data-anchor', ({ anchor }) => anchor)
    .style('--x', ({ xPx }) => `${Math.round(xPx)}px`)
    .text(({ label }) => label);
}
