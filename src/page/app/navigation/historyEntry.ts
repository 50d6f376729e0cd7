/**
 * Reads and writes the browser's current history entry.
 *
 * Browsers list, suggest and synchronize addresses, and users paste them. A screen with a secret is
 * therefore saved in the browser under a random ID, and its entry holds only that ID.
 */
import { findPractice } from '../../store/findPractice.ts';
import { guardLeaving } from '../../store/guardLeaving.ts';
import { readLessonAddress } from '../../store/lesson/lessonAddress.ts';
import { historyKeyOf } from '../../store/run.ts';
import { newVisitId } from '../../store/visits.ts';
import { reportUnsaved } from '../../store/work/unsavedScreens.ts';
import { findScreen, saveScreen } from './savedScreens.ts';
import { addressOf, SAVED_ADDRESS, type Screen } from './Screen.ts';
import type { Workspace } from '../../store/session/session.ts';

/** Returns the entry as it would be without a secret, or as it is if its screen is not saved here. */
export function readHistoryEntry(): { readonly address: string; readonly state: unknown } {
  const id = savedIdOfEntry();
  const screen = id === null ? null : findScreen(id);
  if (screen !== null) return { address: addressOf(screen), state: screen };
  return { address: location.hash.slice(1), state: history.state };
}

export function writeHistoryEntry(
  workspace: Workspace,
  type: 'push' | 'replace',
  screen: Screen,
): void {
  const { content, overlay } = screen;
  // A comparison or a question that is too long for a link does not survive a reload.
  const isTooLong = overlay?.link === '';
  guardLeaving('address', isTooLong);
  if (!content.hasSecret && !overlay?.hasSecret) {
    reportStorage(workspace, screen, true);
    return write(type, screen, addressOf(screen));
  }
  const id = (type === 'replace' ? savedIdOfEntry() : null) ?? newVisitId();
  const keptIn = saveScreen(id, screen);
  const address = addressOf(screen);
  const isHidden = (overlay ?? content).hasSecret && address !== '' && !isPractice(address);
  write(type, { savedId: id }, isHidden ? SAVED_ADDRESS + id : address);
  guardLeaving('address', isTooLong || (keptIn === 'memory' && content.kind === 'ownLesson'));
  reportStorage(workspace, screen, keptIn === 'browser');
}

/** The name of a runbook's practice reveals nothing of its run. */
function isPractice(address: string): boolean {
  return findPractice(readLessonAddress(address)?.name) !== undefined;
}

function reportStorage(
  workspace: Workspace,
  { content, overlay }: Screen,
  isStored: boolean,
): void {
  const isRunUnsaved =
    !isStored && content.kind === 'run' && content.hasSecret && !isPractice(content.link ?? '');
  const version = historyKeyOf(workspace.session.state);
  reportUnsaved('openRun', isRunUnsaved ? { kind: 'run', version } : null);
  const { kind, link, hasSecret } = overlay ?? {};
  if (link && (kind === 'runs' || kind === 'compare' || kind === 'test'))
    reportUnsaved(
      kind,
      !isStored && hasSecret ? { kind, version: link.replace(/\?.*/, '') } : null,
    );
}

/** Adds an entry that opens the default run. */
export function pushEmptyEntry(): void {
  write('push', null, '');
}

function savedIdOfEntry(): string | null {
  const { savedId } = (history.state ?? {}) as Record<string, unknown>;
  if (typeof savedId === 'string') return savedId;
  const address = location.hash.slice(1);
  return address.startsWith(SAVED_ADDRESS) ? address.slice(SAVED_ADDRESS.length) : null;
}

function write(type: 'push' | 'replace', state: unknown, address: string): void {
  const url = address === '' ? location.pathname + location.search : `#${address}`;
  if (type === 'push') history.pushState(state, '', url);
  else history.replaceState(state, '', url);
}
