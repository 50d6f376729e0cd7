/**
 * Runs in the page, and finds where an element is drawn. Results are cached, so each measurement
 * evaluates this module again.
 */
import type { Box, Placement } from './MeasuredPage.ts';

const memoized = <T>(compute: (element: Element) => T): ((element: Element) => T) => {
  const known = new Map<Element, T>();
  return (element) => {
    if (!known.has(element)) known.set(element, compute(element));
    return known.get(element) as T;
  };
};

export const styleOf = memoized((element) => getComputedStyle(element));
export const boxOf = memoized((element): Box => {
  const { left, right, top, bottom } = element.getBoundingClientRect();
  return { left, right, top, bottom };
});

const narrowed = (outer: Box, own: Box, inX: boolean, inY: boolean): Box => ({
  left: inX ? Math.max(outer.left, own.left) : outer.left,
  right: inX ? Math.min(outer.right, own.right) : outer.right,
  top: inY ? Math.max(outer.top, own.top) : outer.top,
  bottom: inY ? Math.min(outer.bottom, own.bottom) : outer.bottom,
});

const scrolledOf = (element: Element, box: Box): Box => {
  const top = box.top + element.clientTop - element.scrollTop;
  return { ...box, top, bottom: top + element.scrollHeight };
};

const root = document.documentElement;
const view: Box = { left: 0, right: innerWidth, top: 0, bottom: innerHeight };
const isRootFixed = [root, document.body].some((one) => /hidden|clip/.test(styleOf(one).overflowY));

const page = {
  visible: view,
  reachable: isRootFixed ? view : scrolledOf(root, view),
  scroller: 0,
};

let scrollers = 0;
/** Returns the placement of an element's content. */
export const placementIn = memoized((element): Placement => {
  if (element === document.body || element === root) return page;
  const outer = placementOf(element);
  const { overflowX, overflowY, clipPath, display } = styleOf(element);
  if (display === 'contents' || (display === 'inline' && !(element instanceof SVGSVGElement)))
    return outer;
  const own = boxOf(element);
  const isCut = clipPath === 'inset(50%)';
  const box = isCut ? { ...own, right: own.left } : own;
  const [inX, inY] = [isCut || overflowX !== 'visible', overflowY !== 'visible'];
  const visible = narrowed(outer.visible, box, inX, inY);
  const reachable = narrowed(outer.reachable, box, inX, inY);
  if (!/auto|scroll/.test(overflowY) || element.scrollHeight <= element.clientHeight)
    return { visible, reachable, scroller: outer.scroller };
  const { top, bottom } = scrolledOf(element, box);
  return { visible, reachable: { ...reachable, top, bottom }, scroller: ++scrollers };
});

/** A positioned element is not clipped by the ancestors that it skips. */
export const placementOf = (element: Element): Placement => {
  const { position } = styleOf(element);
  const isLifted = element instanceof HTMLElement && /absolute|fixed/.test(position);
  const parent = isLifted ? element.offsetParent : element.parentElement;
  return parent ? placementIn(parent) : { visible: view, reachable: view, scroller: -1 };
};

export const scaleOf = memoized((element): number => {
  const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
  if (matrix) return Math.hypot(matrix.c, matrix.d);
  const { transform, scale, zoom } = styleOf(element);
  const { c, d } = new DOMMatrix(transform);
  const own = Math.hypot(c, d) * (parseFloat(scale) || 1) * (parseFloat(zoom) || 1);
  return own * (element.parentElement ? scaleOf(element.parentElement) : 1);
});

export const isShown = memoized((element): boolean =>
  styleOf(element).display === 'contents' && element.parentElement
    ? isShown(element.parentElement)
    : element.checkVisibility({ visibilityProperty: true, opacityProperty: true }),
);

export const frameOf = memoized((element): Box | null => {
  if (element === document.body || element.parentElement === null) return null;
  const { backgroundColor, backgroundImage, borderLeftWidth, borderTopWidth, display } =
    styleOf(element);
  const hasBackground = backgroundColor !== 'rgba(0, 0, 0, 0)' || backgroundImage !== 'none';
  const hasBorder = borderLeftWidth !== '0px' && borderTopWidth !== '0px';
  if (placementIn(element).scroller !== placementOf(element).scroller) return null;
  const isFrame = (hasBackground || hasBorder) && display !== 'inline' && display !== 'contents';
  return isFrame ? boxOf(element) : frameOf(element.parentElement);
});

/** Text for screen readers is clipped to a pixel. The skip link is outside the window until it has the focus. */
export const isForReaders = memoized((element): boolean => {
  if (element === document.body || element.parentElement === null) return false;
  const { overflowX, clipPath } = styleOf(element);
  const { left, right, top, bottom } = boxOf(element);
  const isPixel = overflowX !== 'visible' && right - left <= 1 && bottom - top <= 1;
  const isSkipLink = element.matches('a[href="#main"]:not(:focus)');
  return isPixel || isSkipLink || clipPath === 'inset(50%)' || isForReaders(element.parentElement);
});
