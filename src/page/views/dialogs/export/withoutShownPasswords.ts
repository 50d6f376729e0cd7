import { findPasswords, passwordHider } from '../../../../model/formats/secrets/KnownPasswords.ts';
import { REDACTED } from '../../../../model/formats/redact.ts';
import { redactTyped } from '../../../../model/formats/typedPasswords.ts';

/** Hides a run's passwords in an element's texts while `draw` reads it. The browser paints nothing meanwhile. */
export function withoutShownPasswords<T>(element: Element, run: unknown, draw: () => T): T {
  const passwords = findPasswords(run);
  const hideKnown = passwordHider(passwords);
  // A table or a reply shows a password apart from its name.
  const isWhole = (text: string): boolean =>
    passwords.ordinary.includes(text.trim().replace(/^"(.*)"$/, '$1'));
  const hide = (text: string): string => (isWhole(text) ? REDACTED : redactTyped(hideKnown(text)));
  const restores: (() => void)[] = [];
  const replace = (text: string, set: (text: string) => void): void => {
    if (hide(text) === text) return;
    set(hide(text));
    restores.push(() => set(text));
  };
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode as Text;
    replace(node.data, (text) => (node.data = text));
  }
  for (const field of element.querySelectorAll<HTMLInputElement>('input, textarea'))
    replace(field.value, (text) => (field.value = text));
  try {
    return draw();
  } finally {
    for (const restore of restores) restore();
  }
}
