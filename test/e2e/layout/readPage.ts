/** Runs in the page, and measures its text, arrows, cards and buttons. Text on a canvas is not measured. */
import {
  boxOf,
  frameOf,
  isForReaders,
  isShown,
  placementIn,
  placementOf,
  scaleOf,
  styleOf,
} from './elementGeometry.ts';
import type { Arrow, Line, MeasuredButton, MeasuredPage, Part } from './MeasuredPage.ts';

const ARROW_STEP_PX = 2;

/** A node's badges and buttons stand on its edge, in rows of their own. */
const CARD_PARTS = '[data-tags], [data-card] > [role="toolbar"], [data-testid="node-card"]';
/** These have a background, so a line passes beneath them. */
const PILLS =
  '[data-arrow-label], [data-card] > [role="toolbar"], [data-tags] > :not([data-tone="quiet"]), :not([data-shape]) > [data-tags]';

const testIdsOf = (element: Element | null): string[] => {
  const marked = element?.closest<HTMLElement>('[data-testid]');
  return marked ? [marked.dataset['testid'] ?? '', ...testIdsOf(marked.parentElement)] : [];
};

const linesOf = (node: Node, buttons: readonly Element[]): Line[] => {
  const [parent, whole] = [node.parentElement, node.textContent ?? ''];
  const text = whole.trim();
  if (text === '' || !parent || !isShown(parent) || isForReaders(parent)) return [];
  const sizePx = parseFloat(styleOf(parent).fontSize) * scaleOf(parent);
  const card = parent.closest(CARD_PARTS);
  const part = parent.closest('[data-testid], header, footer, nav, aside, main');
  const common = {
    ...placementIn(parent),
    text,
    sizePx,
    frame: frameOf(parent),
    card: card && boxOf(card),
    isArrowLabel: parent.closest(PILLS) !== null,
    button: buttons.findIndex((button) => button.contains(parent)),
    part: part?.getAttribute('data-testid') ?? part?.localName ?? 'page',
    testIds: testIdsOf(parent),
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
    const rights = pieces.map((one) => one.right);
    // The preview of a key's value ends in an ellipsis by design. Selecting the key shows the rest.
    const isPreview = parent.closest('td[data-column="value"]') !== null;
    const right = isPreview ? Math.min(...rights) : Math.max(...rights);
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
  name: element.dataset['card'] ?? '',
  box: boxOf(element),
});

const labelOf = (element: Element): string =>
  (element.ariaLabel ?? element.textContent).trim().slice(0, 40) || element.localName;

const buttonOf = (button: HTMLElement): MeasuredButton => {
  const part = partOf(button);
  const { box, visible } = part;
  const x = (box.left + box.right) / 2;
  const y = (box.top + box.bottom) / 2;
  const isInView =
    x > visible.left && x < visible.right && y > visible.top + 1 && y < visible.bottom - 1;
  const topmost = isInView ? document.elementFromPoint(x, y) : null;
  const card = button.closest(CARD_PARTS);
  const frame =
    card ??
    button.closest(
      '[data-mesh-node], [data-testid="slot-map"], [data-testid="slot-ownership"] > [role="presentation"]',
    );
  const isOverlay = button.parentElement === frame && !frame?.matches('[role="toolbar"]');
  // A click on the content of a card or of the slot bar selects it, as its overlay does.
  const isOwn =
    button.contains(topmost) ||
    (isOverlay && frame?.contains(topmost) && !topmost?.closest('button'));
  const coveredBy = topmost === null || isOwn ? null : labelOf(topmost);
  return { ...part, name: labelOf(button), coveredBy, isOverlay, card: card && boxOf(card) };
};

const shown = <T extends Element>(selector: string): T[] =>
  [...document.querySelectorAll<T>(selector)].filter((element) => isShown(element));

export function readPage(): MeasuredPage {
  // The nodes on a canvas have invisible buttons, which are only for the keyboard.
  const buttons = shown<HTMLElement>('button').filter(
    (button) => !isForReaders(button) && styleOf(button).pointerEvents !== 'none',
  );
  const [lead] = shown('[data-testid="headline"] > b');
  const lines: Line[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) lines.push(...linesOf(walker.currentNode, buttons));
  return {
    lines,
    buttons: buttons.map(buttonOf),
    headline: lead
      ? {
          sizePx: parseFloat(styleOf(lead).fontSize),
          buttons: shown('[data-testid="headline-actions"] button').length,
        }
      : null,
    arrows: shown<SVGPathElement>('path[data-arrow]').map(arrowOf),
    cards: shown<HTMLElement>('[data-testid="node-card"]').map(partOf),
    timeline: shown<HTMLElement>('[data-testid="failover-timeline"]').map(partOf)[0] ?? null,
    picture: shown<HTMLElement>('[data-testid="picture"]').map(boxOf)[0] ?? null,
    form: shown<HTMLElement>('[data-testid="picture"]')[0]?.dataset['form'] ?? null,
  };
}
