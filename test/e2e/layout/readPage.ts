/** Measures the text, the arrows and the cards of the whole page. Text on a canvas is not measured. */

export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** The position of an element among the elements that clip or scroll it. */
export interface Placement {
  /** The area that is visible now. */
  readonly visible: Box;
  /** The area that is visible now, or after vertical scrolling. */
  readonly reachable: Box;
  /** Identifies the nearest ancestor that scrolls. Elements with the same value move together. */
  readonly scroller: number;
}

export interface Line extends Placement {
  readonly text: string;
  /** The line's width, and a height of 1 em. The font's leading is left out. */
  readonly box: Box;
  /** The font size after all transforms. */
  readonly sizePx: number;
  /** The nearest ancestor that has a background or a border, such as a button or a bar. */
  readonly frame: Box | null;
  readonly card: Box | null;
  readonly isArrowLabel: boolean;
  /** The nearest test ID or landmark, for the failure message. */
  readonly part: string;
}

export interface Arrow extends Placement {
  readonly name: string;
  readonly points: readonly (readonly [x: number, y: number])[];
}

export interface Part extends Placement {
  readonly name: string;
  readonly box: Box;
}

export interface MeasuredPage {
  readonly lines: readonly Line[];
  readonly arrows: readonly Arrow[];
  /** The name of a card is its node's index. */
  readonly cards: readonly Part[];
  readonly timeline: Part | null;
  /** The picture's `data-form`, or null if the page has no picture. */
  readonly form: string | null;
}

/** Runs in the page, so it cannot use anything outside itself. */
export function readPage(): MeasuredPage {
  const ARROW_STEP_PX = 2;
  const memoized = <T>(compute: (element: Element) => T): ((element: Element) => T) => {
    const known = new Map<Element, T>();
    return (element) => {
      if (!known.has(element)) known.set(element, compute(element));
      return known.get(element) as T;
    };
  };
  const styleOf = memoized((element) => getComputedStyle(element));
  const boxOf = memoized((element): Box => {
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
  const isRootFixed = [root, document.body].some((one) =>
    /hidden|clip/.test(styleOf(one).overflowY),
  );
  const page = {
    visible: view,
    reachable: isRootFixed ? view : scrolledOf(root, view),
    scroller: 0,
  };
  let scrollers = 0;
  /** Returns the placement of an element's content. */
  const placementIn = memoized((element): Placement => {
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
  const placementOf = (element: Element): Placement => {
    const { position } = styleOf(element);
    const isLifted = element instanceof HTMLElement && /absolute|fixed/.test(position);
    const parent = isLifted ? element.offsetParent : element.parentElement;
    return parent ? placementIn(parent) : { visible: view, reachable: view, scroller: -1 };
  };

  const scaleOf = memoized((element): number => {
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
    if (matrix) return Math.hypot(matrix.c, matrix.d);
    const { transform, scale, zoom } = styleOf(element);
    const { c, d } = new DOMMatrix(transform);
    const own = Math.hypot(c, d) * (parseFloat(scale) || 1) * (parseFloat(zoom) || 1);
    return own * (element.parentElement ? scaleOf(element.parentElement) : 1);
  });
  const isShown = memoized((element): boolean =>
    styleOf(element).display === 'contents' && element.parentElement
      ? isShown(element.parentElement)
      : element.checkVisibility({ visibilityProperty: true, opacityProperty: true }),
  );
  const frameOf = memoized((element): Box | null => {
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
  const isForReaders = memoized((element): boolean => {
    if (element === document.body || element.parentElement === null) return false;
    const { overflowX, clipPath } = styleOf(element);
    const { left, right, top, bottom } = boxOf(element);
    const isPixel = overflowX !== 'visible' && right - left <= 1 && bottom - top <= 1;
    const isSkipLink = element.matches('a[href="#main"]:not(:focus)');
    return (
      isPixel || isSkipLink || clipPath === 'inset(50%)' || isForReaders(element.parentElement)
    );
  });

  const linesOf = (node: Node): Line[] => {
    const [parent, whole] = [node.parentElement, node.textContent ?? ''];
    const text = whole.trim();
    if (text === '' || !parent || !isShown(parent) || isForReaders(parent)) return [];
    const sizePx = parseFloat(styleOf(parent).fontSize) * scaleOf(parent);
    const card = parent.closest('[data-testid="node-card"]');
    const part = parent.closest('[data-testid], header, footer, nav, aside, main');
    const common = {
      ...placementIn(parent),
      text,
      sizePx,
      frame: frameOf(parent),
      card: card && boxOf(card),
      isArrowLabel: parent.closest('[data-arrow-label]') !== null,
      part: part?.getAttribute('data-testid') ?? part?.localName ?? 'page',
    };
    const range = document.createRange();
    range.setStart(node, whole.indexOf(text));
    range.setEnd(node, whole.indexOf(text) + text.length);
    // A label with no room has a font size of 0, and therefore no width.
    const rects = [...range.getClientRects()].filter(({ width }) => width > 0);
    // Chromium reports a line with an ellipsis twice: once whole, and once shortened.
    const lines = rects.filter(({ top }, at) => rects.findIndex((one) => one.top === top) === at);
    return lines.map(({ top, height }) => {
      const pieces = rects.filter((one) => one.top === top);
      const leading = Math.max(0, height - sizePx) / 2;
      const left = Math.min(...pieces.map((one) => one.left));
      const right = Math.max(...pieces.map((one) => one.right));
      return {
        ...common,
        box: { left, right, top: top + leading, bottom: top + height - leading },
      };
    });
  };
  const arrowOf = (path: SVGPathElement): Arrow => {
    const [length, matrix] = [path.getTotalLength(), path.getScreenCTM() ?? undefined];
    const steps = Math.max(1, Math.ceil((length * scaleOf(path)) / ARROW_STEP_PX));
    const points = Array.from({ length: length > 0 ? steps + 1 : 0 }, (_, step) => {
      const { x, y } = path.getPointAtLength((length * step) / steps).matrixTransform(matrix);
      return [x, y] as const;
    });
    return { ...placementOf(path), name: path.dataset['arrow'] ?? '', points };
  };
  const partOf = (element: HTMLElement): Part => ({
    ...placementOf(element),
    name: element.dataset['node'] ?? '',
    box: boxOf(element),
  });
  const shown = <T extends Element>(selector: string): T[] =>
    [...document.querySelectorAll<T>(selector)].filter((element) => isShown(element));

  const lines: Line[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) lines.push(...linesOf(walker.currentNode));
  return {
    lines,
    arrows: shown<SVGPathElement>('path[data-arrow]').map(arrowOf),
    cards: shown<HTMLElement>('[data-testid="node-card"]').map(partOf),
    timeline: shown<HTMLElement>('[data-testid="failover-timeline"]').map(partOf)[0] ?? null,
    form: shown<HTMLElement>('[data-testid="picture"]')[0]?.dataset['form'] ?? null,
  };
}
