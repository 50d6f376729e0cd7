import type { Stroke } from '../gestures.ts';
import type { DrawnPartition } from './LargeScene.ts';

/** The state that the pointer handlers share with the canvas. Pointer events wake the animation loop. */
export class CanvasInteraction {
  /** The lines of the network faults, as they were last drawn. */
  partitionLines: readonly DrawnPartition[] = [];
  stroke: Stroke | null = null;
  hoveredFault: number | null = null;

  showLines(lines: readonly DrawnPartition[]): void {
    this.partitionLines = lines;
  }

  draw(stroke: Stroke | null): void {
    this.stroke = stroke;
  }

  hover(fault: number | null): void {
    this.hoveredFault = fault;
  }
}
