/** Converts the geometry attributes of SVG elements to paths and matrices. */
import type { MarkupAttributes, MarkupElement } from './parseMarkup.ts';

/** The size to which percentages refer. */
export interface Viewport {
  readonly width: number;
  readonly height: number;
}

type Axis = keyof Viewport;
type Box = [x: number, y: number, width: number, height: number];

export function numbersOf(list = ''): number[] {
  return list.match(/-?[\d.]+(?:e[-+]?\d+)?/g)?.map(Number) ?? [];
}

/** @param wholePx the length that is 100 % */
export function pixelsOfLength(length: string | undefined, wholePx: number, emPx = 0): number {
  if (length === undefined) return 0;
  const unitPx = length.endsWith('%') ? wholePx / 100 : length.endsWith('em') ? emPx : 1;
  return Number.parseFloat(length) * unitPx;
}

export function boxOf({ x, y, width, height }: MarkupAttributes, viewport: Viewport): Box {
  return [
    pixelsOfLength(x, viewport.width),
    pixelsOfLength(y, viewport.height),
    pixelsOfLength(width, viewport.width),
    pixelsOfLength(height, viewport.height),
  ];
}

export function pathOf({ name, attributes }: MarkupElement, viewport: Viewport): Path2D {
  if (name === 'path') return new Path2D(attributes['d'] ?? '');
  if (name === 'polyline' || name === 'polygon')
    return new Path2D(`M${attributes['points'] ?? ''}${name === 'polygon' ? 'Z' : ''}`);
  const read = (key: string, axis: Axis = 'width'): number =>
    pixelsOfLength(attributes[key], viewport[axis]);
  const path = new Path2D();
  const radiusX = Math.max(0, read('r') || read('rx') || read('ry'));
  const radiusY = Math.max(0, read('ry', 'height') || radiusX);
  if (name === 'line') {
    path.moveTo(read('x1'), read('y1', 'height'));
    path.lineTo(read('x2'), read('y2', 'height'));
  } else if (name === 'rect') {
    const [x, y, width, height] = boxOf(attributes, viewport);
    const corner = { x: Math.min(radiusX, width / 2), y: Math.min(radiusY, height / 2) };
    if (width > 0 && height > 0) path.roundRect(x, y, width, height, corner);
  } else path.ellipse(read('cx'), read('cy', 'height'), radiusX, radiusY, 0, 0, 2 * Math.PI);
  return path;
}

/** Returns the shape of a `clipPath`, which may have a transform of its own. */
export function clipPathOf(shape: MarkupElement, viewport: Viewport): Path2D {
  const path = new Path2D();
  path.addPath(pathOf(shape, viewport), matrixOf(shape.attributes['transform']));
  return path;
}

/** Reads a `transform` attribute. `DOMMatrix` itself reads only the syntax of CSS. */
export function matrixOf(transform = ''): DOMMatrix {
  const matrix = new DOMMatrix();
  for (const [, name, list] of transform.matchAll(/(\w+)\(([^)]*)\)/g)) {
    const numbers = numbersOf(list);
    const [first = 0, second, third = 0] = numbers;
    if (name === 'matrix') matrix.multiplySelf(new DOMMatrix(numbers));
    else if (name === 'translate') matrix.translateSelf(first, second ?? 0);
    else if (name === 'scale') matrix.scaleSelf(first, second ?? first);
    else if (name === 'rotate') {
      const x = second ?? 0;
      matrix.translateSelf(x, third).rotateSelf(first).translateSelf(-x, -third);
    }
  }
  return matrix;
}

/** Moves a canvas into the coordinates of an `svg` element, and returns the element's viewport. */
export function enterViewport(
  context: CanvasRenderingContext2D,
  attributes: MarkupAttributes,
  outer: Viewport,
): Viewport {
  const [x, y, boxWidth, boxHeight] = boxOf(attributes, outer);
  if (attributes['overflow'] !== 'visible') {
    context.beginPath();
    context.rect(x, y, boxWidth, boxHeight);
    context.clip();
  }
  const [left = 0, top = 0, width = boxWidth, height = boxHeight] = numbersOf(
    attributes['viewBox'],
  );
  const isStretched = attributes['preserveAspectRatio'] === 'none';
  const fitting = Math.min(boxWidth / width, boxHeight / height);
  context.translate(x + boxWidth / 2, y + boxHeight / 2);
  context.scale(
    isStretched ? boxWidth / width : fitting,
    isStretched ? boxHeight / height : fitting,
  );
  context.translate(-left - width / 2, -top - height / 2);
  return { width, height };
}
