import type { Palette } from './palette.ts';
import type { Size } from './useSize.ts';

/** A canvas to draw on. */
export interface Surface extends Size {
  readonly context: CanvasRenderingContext2D;
  readonly palette: Palette;
}
