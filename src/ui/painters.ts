/** Records each canvas's draw function, so that the same drawing can be exported as SVG. */
export type Painter = (context: CanvasRenderingContext2D) => void;

/** Each painter repeats its canvas's last drawing, in CSS pixels. */
export const painters = new WeakMap<HTMLCanvasElement, Painter>();
