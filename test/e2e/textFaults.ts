/** Finds text that is clipped, or drawn over other text. */
import type { Page } from '@playwright/test';

/** The parts of the first screen that are laid out by the browser. The topology is a canvas. */
const PARTS = [
  'header',
  '[data-testid="headline"]',
  '[data-testid="slot-ownership"]',
  '[data-testid="replication-lag"]',
  '[data-testid="failover-timeline"]',
].join();

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

interface Line extends Box {
  readonly text: string;
  /** The index of the page part that contains this line of text. */
  readonly part: number;
  /** The visible area that remains after clipping by the element's ancestors. */
  readonly clip: Box;
}

/** A line's box includes the font's leading, which may touch a neighbour. */
const SLACK = { x: 1, y: 4 };

export async function textFaultsOf(page: Page): Promise<readonly string[]> {
  const lines = await page.evaluate(readLines, PARTS);
  const clipped = lines.filter((line) => !isInside(line, line.clip));
  const pairs = lines.flatMap((line, at) =>
    lines
      .slice(at + 1)
      .filter((other) => other.part === line.part && overlap(line, other))
      .map((other) => `“${line.text}” overlaps “${other.text}”`),
  );
  return [...clipped.map(({ text }) => `“${text}” is clipped`), ...pairs];
}

function isInside(box: Box, clip: Box): boolean {
  return (
    box.left >= clip.left - SLACK.x &&
    box.right <= clip.right + SLACK.x &&
    box.top >= clip.top - SLACK.y &&
    box.bottom <= clip.bottom + SLACK.y
  );
}

function overlap(a: Box, b: Box): boolean {
  return (
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > SLACK.x &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > SLACK.y
  );
}

/** Runs in the page. Text for screen readers only is left out, and so is text that scrolling brings into view. */
function readLines(parts: string): Line[] {
  const clipOf = (element: Element | null, canScroll: boolean): Box => {
    if (element === null) return { left: 0, right: innerWidth, top: -1e9, bottom: 1e9 };
    const { overflowX, overflowY } = getComputedStyle(element);
    const scrolls = canScroll || overflowY === 'auto';
    const outer = clipOf(element.parentElement, scrolls);
    const own = element.getBoundingClientRect();
    const x = overflowX === 'visible' ? outer : own;
    const y = overflowY === 'visible' || scrolls ? outer : own;
    return {
      left: Math.max(x.left, outer.left),
      right: Math.min(x.right, outer.right),
      top: Math.max(y.top, outer.top),
      bottom: Math.min(y.bottom, outer.bottom),
    };
  };
  return [...document.querySelectorAll(parts)].flatMap((root, part) => {
    const lines: Line[] = [];
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const text = node.textContent?.trim() ?? '';
      const parent = node.parentElement;
      if (text === '' || !parent?.checkVisibility({ visibilityProperty: true })) continue;
      const clip = clipOf(parent, false);
      // The scenario's name may be shortened; its button has the full name.
      if (clip.right - clip.left <= 1 || parent.matches('[data-testid="run-name"]')) continue;
      const range = document.createRange();
      range.selectNodeContents(node);
      for (const { left, right, top, bottom } of range.getClientRects())
        // A label with no room has a font size of 0.
        if (right > left) lines.push({ text, part, clip, left, right, top, bottom });
    }
    return lines;
  });
}
