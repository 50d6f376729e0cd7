/** How each canvas of the page is drawn, for who wants the same drawing on something else: a file of SVG. */
export type Painter = (context: CanvasRenderingContext2D) => void;

/** A painter draws in CSS pixels, as the canvas was last drawn. */
export const painters = new WeakMap<HTMLCanvasElement, Painter>();
