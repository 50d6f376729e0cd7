import type { Scene } from './Scene.ts';

/**
 * State shared by the pointer handlers and the canvas: the last scene that was drawn, and the
 * stroke and hover state to draw in the next scene. Every change requests a redraw, even without a
 * new frame.
 */
export class StageInteraction {
  scene: Scene | null = null;
  stroke: Scene['stroke'] = null;
  hoveredFault: number | null = null;
  isDirty = true;

  invalidate(): void {
    this.isDirty = true;
  }

  /** @param isMoving whether an animation is running, so that the next frame must be drawn too */
  drawn(scene: Scene, isMoving: boolean): void {
    this.scene = scene;
    this.isDirty = isMoving;
  }

  draw(stroke: Scene['stroke']): void {
    if (this.stroke === null && stroke === null) return;
    this.stroke = stroke;
    this.isDirty = true;
  }

  hover(fault: number | null): void {
    if (this.hoveredFault === fault) return;
    this.hoveredFault = fault;
    this.isDirty = true;
  }
}
