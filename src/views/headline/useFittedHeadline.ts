/** Fits the headline into its bar, by choosing a size for the first sentence and hiding whole parts. */
import { useLayoutEffect, type RefObject } from 'react';

/** The style sheet gives the first sentence a font size for each of these steps, the largest first. */
const SIZES = ['title', 'large', 'heading', 'body', 'small'] as const;
/** A first sentence wraps rather than becoming smaller than this. */
const ONE_LINE_MIN = SIZES.indexOf('heading');

/** Fits the row again whenever its size or its text changes, except for a change of digits. */
export function useFittedHeadline(row: RefObject<HTMLElement | null>, isOpen: boolean): void {
  useLayoutEffect(() => {
    const element = row.current;
    if (element === null) return undefined;
    showAll(element);
    if (isOpen) return undefined;
    let fitted = '';
    const shape = (): string => element.textContent.replaceAll(/\d/g, '0');
    const refit = (): void => {
      fitted = shape();
      fit(element);
    };
    const sizes = new ResizeObserver(refit);
    const texts = new MutationObserver(() => shape() === fitted || refit());
    sizes.observe(element);
    texts.observe(element, { childList: true, characterData: true, subtree: true });
    document.fonts.addEventListener('loadingdone', refit);
    return () => {
      sizes.disconnect();
      texts.disconnect();
      document.fonts.removeEventListener('loadingdone', refit);
    };
  }, [row, isOpen]);
}

function showAll(row: HTMLElement): void {
  for (const one of row.querySelectorAll('[data-hidden]')) one.removeAttribute('data-hidden');
}

function hide(element: Element | null | undefined): void {
  element?.setAttribute('data-hidden', '');
}

function fit(row: HTMLElement): void {
  const part = (name: string): HTMLElement | null => row.querySelector(`[data-part="${name}"]`);
  const [words, note, more] = [part('words'), part('note'), part('more')];
  const [lead, ...sentences] = part('text')?.children ?? [];
  if (words === null || lead === undefined) return;
  const isPresented = row.closest('[data-room]') !== null;
  showAll(row);
  // The main action is the last one, and the count of lost writes is the first part of the status.
  fitAcross(part('actions'), (all) => widestFirst(all.slice(0, -1)), isPresented);
  fitAcross(part('status'), (all) => all.slice(1), false);
  const fits = (): boolean => {
    const heightPx = words.firstElementChild?.clientHeight ?? 0;
    const hasOneLine = heightPx - lead.clientHeight < 2 * fontPx(words);
    return heightPx <= words.clientHeight && (hasOneLine || !isPresented);
  };
  const setSize = (at: number): void => void (row.dataset['size'] = SIZES[at]);
  let size = 0;
  for (setSize(size); size < ONE_LINE_MIN && isWrapped(lead);) setSize(++size);
  if (row.querySelector('[data-hidden]') === null) {
    hide(more);
    if (fits()) return;
    more?.removeAttribute('data-hidden');
  }
  // A note on the main action's test outlasts all but one sentence, unless it has no result yet.
  const [first, ...later] = sentences;
  const isMinor = Boolean(note?.querySelector('[data-pending]'));
  const optional = [isMinor ? note : null, ...later.toReversed(), note, first];
  for (const one of optional) if (!fits()) hide(one);
  while (size < SIZES.length - 1 && !fits()) setSize(++size);
}

/** Hides the optional children of a row until it fits. A presentation hides them all. */
function fitAcross(
  row: HTMLElement | null,
  optional: (children: readonly Element[]) => readonly Element[],
  hidesAll: boolean,
): void {
  if (row === null) return;
  for (const one of optional([...row.children]))
    if (hidesAll || row.scrollWidth > row.clientWidth) hide(one);
}

/** Hiding in this order keeps as many buttons as possible, above all the short "Why?". */
function widestFirst(elements: readonly Element[]): readonly Element[] {
  return elements.toSorted((a, b) => b.clientWidth - a.clientWidth);
}

function isWrapped(element: Element): boolean {
  return element.clientHeight > 2 * fontPx(element);
}

function fontPx(element: Element): number {
  return Number.parseFloat(getComputedStyle(element).fontSize);
}
