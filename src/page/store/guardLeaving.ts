import { EMBEDDING } from './embedding.ts';

const reasons = new Set<string>();

/**
 * Makes the browser ask before the page is closed or reloaded, while any reason applies. An embedded
 * page never asks, because it would hold up the page around it.
 */
export function guardLeaving(
  reason: 'work' | 'files' | 'address' | 'screens' | 'classTable' | 'assignmentForm',
  applies: boolean,
): void {
  if (applies && EMBEDDING === null) reasons.add(reason);
  else reasons.delete(reason);
  if (!('addEventListener' in globalThis)) return;
  (reasons.size > 0 ? addEventListener : removeEventListener)('beforeunload', askBeforeLeaving);
}

function askBeforeLeaving(event: Event): void {
  event.preventDefault();
}
