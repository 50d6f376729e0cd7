/**
 * A CSS selector for fields that the user types into. It excludes checkboxes, radio buttons and
 * sliders.
 */
const FIELDS =
  'input:not([type="checkbox"], [type="radio"], [type="range"], [type="button"]), textarea, select, [contenteditable]';

export function isTypedInto(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest(FIELDS) !== null;
}
