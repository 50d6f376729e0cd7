/** Fits the headline into its bar. Both sentences stay visible; only their size changes. */
import { useLayoutEffect, type RefObject } from 'react';

/**
 * The style sheet has a font size for each of these steps, the largest first. In the last step, the
 * supporting sentence continues on the lead sentence's line.
 */
const SIZES = ['title', 'large', 'heading', 'body', 'small', 'compact'] as const;
/** The lead sentence wraps rather than becoming smaller than this. */
const ONE_LINE_MIN = SIZES.indexOf('heading');

/** Fits the row again whenever its size or its text changes, except for a change of digits. */
export function useFittedHeadline(row: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const element = row.current;
    if (element === null) return undefined;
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
  }, [row]);
}

function fit(row: HTMLElement): void {
  const part = (name: string): HTMLElement | null => row.querySelector(`[data-part="${name}"]`);
  const [words, text, actions, notes] = ['words', 'text', 'actions', 'notes'].map(part);
  const lead = text?.firstElementChild;
  if (!words || !text || !lead) return;
  for (const one of row.querySelectorAll('[data-hidden]')) one.removeAttribute('data-hidden');
  if (actions) {
    hideUntil([...actions.querySelectorAll('[data-optional]')], () => fitsAcross(actions));
    // The last buttons come from the diagnosis, whose tab has them too.
    hideUntil([...actions.children].slice(2), () => fitsAcross(actions));
  }
  if (notes)
    hideUntil([...notes.children].slice(1), () => notes.scrollHeight <= notes.clientHeight + 1);
  const setSize = (at: number): void => void (row.dataset['size'] = SIZES[at]);
  let size = 0;
  for (setSize(size); size < ONE_LINE_MIN && isWrapped(lead);) setSize(++size);
  while (size < SIZES.length - 1 && text.clientHeight > words.clientHeight) setSize(++size);
}

/** Hides elements, the last one first. */
function hideUntil(elements: readonly Element[], fits: () => boolean): void {
  for (const one of elements.toReversed()) if (!fits()) one.setAttribute('data-hidden', '');
}

/** The buttons overflow to the left, which `scrollWidth` does not measure. A long label wraps instead. */
function fitsAcross(row: Element): boolean {
  const leftOf = (element: Element): number => element.getBoundingClientRect().left;
  const fits = (one: Element): boolean =>
    leftOf(one) > leftOf(row) - 1 &&
    (!one.hasAttribute('data-long') ||
      (one.scrollHeight <= one.clientHeight && one.scrollWidth <= one.clientWidth));
  return [...row.children].every((one) => one.clientWidth === 0 || fits(one));
}

function isWrapped(element: Element): boolean {
  return element.clientHeight > 2 * Number.parseFloat(getComputedStyle(element).fontSize);
}
