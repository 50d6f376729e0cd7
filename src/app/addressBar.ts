/**
 * The address bar always holds a link to the run on the page: after each action and whenever the run
 * stands still. While it plays, the bar keeps the last such moment. A new run is a new entry of the
 * browser's history, so that Back returns to the former one: nothing is thrown away.
 *
 * A link that was refused stays until the person does something that would be lost without a link, and
 * then in the history. What has no address leaves the bar empty: a run that is too long for one, and a lesson that
 * somebody brought, which its entry of the history holds instead.
 */
import { DEFAULT_SETUP } from '../scenarios/defaultSetup.ts';
import { openRun } from '../store/actions.ts';
import { layoutStore } from '../store/layout.ts';
import { isLessonOpen, lessonStore } from '../store/lesson/lesson.ts';
import { writeLessonAddress } from '../store/lesson/lessonAddress.ts';
import { askHost } from '../store/link/link.ts';
import { notify } from '../store/notices.ts';
import { runStore, type RunState } from '../store/run.ts';
import { isOpeningAddress, isQuestionAddress, openAddress, openLast } from './openAddress.ts';

const QUIET_MS = 400;
/** The link to the present view, as the bar holds it. */
let written = '';
let writtenGeneration = 0;
/** The deeds on the page, as text, when the link in the bar was refused; null = none was. */
let refusedAfter: string | null = null;
/** The run of which was said that it is too long. */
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
  runStore.subscribe((run, former) => {
    if (isWorthWriting(run, former)) later();
  });
  lessonStore.subscribe(({ state }, former) => {
    if (state?.at !== former.state?.at || state?.lesson !== former.state?.lesson) later();
  });
  // Between two entries without a link only the first of these tells.
  addEventListener('popstate', () => void follow());
  addEventListener('hashchange', () => void follow());
  const { linkError, sharedNote } = runStore.getState();
  if (linkError !== null) refusedAfter = deeds();
  else if (isLessonOpen(lessonStore.getState())) written = entryNow();
  else if (sharedNote !== null) void keepOpened();
  else later();
}

function isWorthWriting(run: RunState, former: RunState): boolean {
  const isMoved = !run.transport.playing && run.transport.nowUs !== former.transport.nowUs;
  return (
    isMoved ||
    run.transport.playing !== former.transport.playing ||
    run.branches !== former.branches ||
    run.generation !== former.generation
  );
}

/** Changes with everything that a person does to the run or in a lesson, and not with time. */
function deeds(): string {
  const { generation, branches } = runStore.getState();
  const inputs = branches.reduce((sum, one) => sum + one.inputs.length, 0);
  return `${generation}/${inputs}/${lessonStore.getState().state?.at ?? ''}`;
}

/** Opens what this entry of the browser's history stands for. @returns false when it was refused, or is nothing */
export async function openEntry(): Promise<boolean> {
  const link = linkInAddressBar();
  if (link !== '') return openAddress(link);
  const text = broughtLesson();
  if (text === null) return false;
  return openLast(async () => {
    const { openWritten } = await import('../files/openWritten.ts');
    return openWritten(text);
  });
}

function broughtLesson(): string | null {
  const { lesson } = (history.state ?? {}) as { readonly lesson?: unknown };
  return typeof lesson === 'string' ? lesson : null;
}

/** The person went back, forward, or pasted another link. */
async function follow(): Promise<void> {
  const entry = entryNow();
  if (entry === written) return;
  written = entry;
  const isOpen = await (entry === '' ? openLast(() => openRun(DEFAULT_SETUP)) : openEntry());
  // Another one came meanwhile.
  if (entry !== entryNow()) return;
  refusedAfter = isOpen ? null : deeds();
  if (isOpen && !isLessonOpen(lessonStore.getState())) await keepOpened();
  later();
}

/** One text for all that the entry holds; empty = nothing, as at a first visit. */
function entryNow(): string {
  return linkInAddressBar() || (broughtLesson() ?? '');
}

/** The bar holds this very run already, maybe in the words of an earlier version: they stay until it moves. */
async function keepOpened(): Promise<void> {
  writtenGeneration = runStore.getState().generation;
  const answer = await askHost('run.link', null);
  if (answer.ok && !isOpeningAddress()) written = answer.value;
}

async function write(): Promise<void> {
  const { phase, generation } = runStore.getState();
  if (phase !== 'running' || isOpeningAddress() || deeds() === refusedAfter) return;
  // The link of a question stays while its answer shows.
  if (layoutStore.getState().dialog === 'runs' && isQuestionAddress(linkInAddressBar())) return;
  if (lessonStore.getState().state !== null) return writeLesson();
  const before = entryNow();
  const answer = await askHost('run.link', null);
  const isTooLong = !answer.ok && answer.error.code === 'linkTooLong';
  if (!answer.ok && !isTooLong) return;
  // Meanwhile the person went elsewhere.
  if (isOpeningAddress() || entryNow() !== before) return;
  const link = answer.ok ? answer.value : '';
  if (isTooLong && longGeneration !== generation) notify('linkTooLong');
  if (isTooLong) longGeneration = generation;
  if (link === written && refusedAfter === null) return;
  const isNewEntry =
    refusedAfter !== null || (writtenGeneration !== 0 && generation !== writtenGeneration);
  [written, writtenGeneration, refusedAfter] = [link, generation, null];
  putEntry(isNewEntry, link, null);
}

/** A lesson's address stays its own, whatever is done in it. Steps replace each other; another lesson is a new entry. */
function writeLesson(): void {
  const { state, isBrought } = lessonStore.getState();
  if (state === null) return;
  const { lesson } = state;
  const link = isBrought ? '' : writeLessonAddress(state);
  const text = isBrought ? JSON.stringify(lesson) : null;
  const entry = text ?? link;
  if (entry === written && refusedAfter === null) return;
  const isOther = text !== null || written.split(/[/?]/)[0] !== lesson.name;
  const isNewEntry = refusedAfter !== null || (written !== '' && isOther);
  [written, refusedAfter] = [entry, null];
  writtenGeneration = -1;
  putEntry(isNewEntry, link, text);
}

function putEntry(isNew: boolean, link: string, lesson: string | null): void {
  const address = link === '' ? location.pathname + location.search : `#${link}`;
  const state = lesson === null ? null : { lesson };
  if (isNew) history.pushState(state, '', address);
  else history.replaceState(state, '', address);
}
