/**
 * Keeps a link to the open run in the address bar. The link is updated after each action and
 * whenever the run is paused, but not during playback. Each new run gets a new history entry, so
 * Back returns to the previous run.
 *
 * An invalid link stays in the address bar until the user does something that needs a new link, and
 * then remains in the history. The URL has no fragment if the run is too long for a link, or for a
 * user-supplied lesson, which is stored in the history entry instead.
 */
import { DEFAULT_SETUP } from '../scenarios/defaultSetup.ts';
import { openScenario } from '../store/chosenServer.ts';
import { layoutStore, openDialog } from '../store/layout.ts';
import { isLessonOpen, lessonStore } from '../store/lesson/lesson.ts';
import { writeLessonAddress } from '../store/lesson/lessonAddress.ts';
import { askHost } from '../store/link/link.ts';
import { notify } from '../store/notices.ts';
import { runStore, type RunState } from '../store/run.ts';
import {
  isOpeningAddress,
  isPairAddress,
  isQuestionAddress,
  openAddress,
  openLast,
} from './openAddress.ts';
import { isComparing } from '../store/compare/compare.ts';

const QUIET_MS = 400;
/** The link that the address bar currently holds. */
let written = '';
let writtenGeneration = 0;
/**
 * The value of `actionFingerprint()` at the time when the link in the address bar was rejected, or
 * null if the link was accepted. A different value means that the user has acted since.
 */
let refusedAfter: string | null = null;
/**
 * The run for which the "too long for a link" notice was already shown, identified by
 * `RunState.generation` (the count of runs opened).
 */
let longGeneration = 0;
let timer: ReturnType<typeof setTimeout> | null = null;

function linkInAddressBar(): string {
  return location.hash.slice(1);
}

function later(): void {
  if (timer) clearTimeout(timer);
  timer = setTimeout(() => void write(), QUIET_MS);
}

export function keepAddressBar(): void {
  runStore.subscribe((run, previous) => {
    if (isWorthWriting(run, previous)) later();
  });
  lessonStore.subscribe(({ state }, previous) => {
    if (state?.at !== previous.state?.at || state?.lesson !== previous.state?.lesson) later();
  });
  layoutStore.subscribe(({ dialog }, previous) => {
    if (previous.dialog === 'compare' && dialog !== 'compare') void write();
  });
  // Listen for both events, because only `popstate` fires when the user moves between two history
  // entries that have no link.
  addEventListener('popstate', () => void follow());
  addEventListener('hashchange', () => void follow());
  const { linkError, sharedNote } = runStore.getState();
  if (linkError !== null) refusedAfter = actionFingerprint();
  else if (isLessonOpen(lessonStore.getState())) written = entryNow();
  else if (sharedNote !== null) void keepOpened();
  else later();
}

function isWorthWriting(run: RunState, previous: RunState): boolean {
  const isMoved = !run.transport.playing && run.transport.nowUs !== previous.transport.nowUs;
  return (
    isMoved ||
    run.transport.playing !== previous.transport.playing ||
    run.branches !== previous.branches ||
    run.generation !== previous.generation
  );
}

/**
 * Returns a fingerprint that changes with each user action in the run or lesson, but not with time.
 */
function actionFingerprint(): string {
  const { generation, branches } = runStore.getState();
  const inputs = branches.reduce((sum, one) => sum + one.inputs.length, 0);
  return `${generation}/${inputs}/${lessonStore.getState().state?.at ?? ''}`;
}

/**
 * Opens the run, lesson or experiment that the current browser history entry refers to.
 *
 * @returns false if the entry is empty or was rejected
 */
export async function openEntry(): Promise<boolean> {
  const link = linkInAddressBar();
  if (link !== '') return openAddress(link);
  const text = userLesson();
  if (text === null) return false;
  return openLast(async () => {
    const { openLessonText } = await import('../files/openLessonText.ts');
    return openLessonText(text);
  });
}

function userLesson(): string | null {
  const { lesson } = (history.state ?? {}) as { readonly lesson?: unknown };
  return typeof lesson === 'string' ? lesson : null;
}

/** Handles the browser's Back and Forward buttons, and a link pasted into the address bar. */
async function follow(): Promise<void> {
  const entry = entryNow();
  // Compare only covers the open run, so going to it and back leaves that run as it is.
  if (isPairAddress(entry)) {
    const isShown = await openEntry();
    if (entry === entryNow()) refusedAfter = isShown ? null : actionFingerprint();
    else if (isComparing() && !isPairAddress(entryNow())) openDialog(null);
    return;
  }
  const opening = entry === written ? null : openOther(entry);
  if (isComparing()) openDialog(null);
  await opening;
}

async function openOther(entry: string): Promise<void> {
  written = entry;
  const isOpen = await (entry === '' ? openLast(() => openScenario(DEFAULT_SETUP)) : openEntry());
  // Stop if the user navigated to another history entry in the meantime.
  if (entry !== entryNow()) return;
  refusedAfter = isOpen ? null : actionFingerprint();
  if (isOpen && !isLessonOpen(lessonStore.getState())) await keepOpened();
  later();
}

/**
 * Returns the link or the user-supplied lesson in the current browser history entry, or an empty
 * string on a first visit.
 */
function entryNow(): string {
  return linkInAddressBar() || (userLesson() ?? '');
}

/**
 * Records the link in the address bar as up to date for the open run. The link is then not
 * rewritten until the run changes, even if it uses an older format.
 */
async function keepOpened(): Promise<void> {
  writtenGeneration = runStore.getState().generation;
  const answer = await askHost('run.link', null);
  if (answer.ok && !isOpeningAddress()) written = answer.value;
}

async function write(): Promise<void> {
  const { phase, generation } = runStore.getState();
  if (phase !== 'running' || isOpeningAddress() || actionFingerprint() === refusedAfter) return;
  if (isComparing()) return;
  // Keep an experiment's link in the address bar while its results are shown.
  if (layoutStore.getState().dialog === 'runs' && isQuestionAddress(linkInAddressBar())) return;
  if (lessonStore.getState().state !== null) return writeLesson();
  const before = entryNow();
  const answer = await askHost('run.link', null);
  const isTooLong = !answer.ok && answer.error.code === 'linkTooLong';
  if (!answer.ok && !isTooLong) return;
  // Stop if the user navigated to another history entry in the meantime.
  if (isOpeningAddress() || entryNow() !== before) return;
  const link = answer.ok ? answer.value : '';
  if (isTooLong && longGeneration !== generation) notify('linkTooLong');
  if (isTooLong) longGeneration = generation;
  if (link === written && !isEntryKept()) return;
  const isNewEntry = isEntryKept() || (writtenGeneration !== 0 && generation !== writtenGeneration);
  [written, writtenGeneration, refusedAfter] = [link, generation, null];
  putEntry(isNewEntry, link, null);
}

/**
 * Writes a lesson's URL to the address bar. The URL does not depend on the user's actions in the
 * lesson. Moving to another lesson step replaces the current browser history entry, and opening
 * another lesson adds an entry.
 */
function writeLesson(): void {
  const { state, isUserSupplied } = lessonStore.getState();
  if (state === null) return;
  const { lesson } = state;
  const link = isUserSupplied ? '' : writeLessonAddress(state);
  const text = isUserSupplied ? JSON.stringify(lesson) : null;
  const entry = text ?? link;
  if (entry === written && !isEntryKept()) return;
  const isOther = text !== null || written.split(/[/?]/)[0] !== lesson.name;
  const isNewEntry = isEntryKept() || (written !== '' && isOther);
  [written, refusedAfter] = [entry, null];
  writtenGeneration = -1;
  putEntry(isNewEntry, link, text);
}

/** Whether the current entry is a rejected link or a comparison, which Back must return to. */
function isEntryKept(): boolean {
  return refusedAfter !== null || isPairAddress(linkInAddressBar());
}

/** Gives Compare a history entry of its own. The link is null if the runs are too long for one. */
export function writePairAddress(link: string | null): void {
  if (isOpeningAddress() || !isComparing()) return;
  const hasEntry = isPairAddress(linkInAddressBar());
  refusedAfter = null;
  if (link !== null || hasEntry) putEntry(!hasEntry, link ?? '', null);
}

function putEntry(isNew: boolean, link: string, lesson: string | null): void {
  const address = link === '' ? location.pathname + location.search : `#${link}`;
  const state = lesson === null ? null : { lesson };
  if (isNew) history.pushState(state, '', address);
  else history.replaceState(state, '', address);
}
