/** Describes what the page shows, as plain data that a browser history entry can hold. */
import { CLASS_TABLE_LINK } from '../../store/homework/openHomework.ts';
import { GALLERY_LINK, OVERLAYS } from '../../store/layout.ts';
import { readLearnPage } from '../../store/learn.ts';
import { isLessonLink, readLessonAddress } from '../../store/lesson/lessonAddress.ts';
import { DRAFT_ADDRESS } from '../../store/lessonEditor/editedLesson.ts';
import { LAB_LINK } from '../../store/openLab.ts';
import { findPractice } from '../../store/findPractice.ts';
import { normalizeAddress } from './normalizeAddress.ts';

/** Begins an address that names a screen which only this browser has. An ID follows. */
export const SAVED_ADDRESS = 'saved.';

const CONTENTS = ['run', 'lesson', 'ownLesson', 'draft'] as const;

export interface View {
  /** `ownLesson` is a lesson that the user supplied, `draft` is the lesson editor, and `runs` is *Many runs*. */
  readonly kind: (typeof CONTENTS)[number] | (typeof OVERLAYS)[number];
  /** A run's `visitId`, a lesson's name, the text of a user's lesson or an address of Learn or of the gallery. Empty for other views. */
  readonly id: string;
  /**
   * The URL fragment that reopens the view. It is null while it is being computed, and empty if the
   * view is too long for a link. A user's lesson that is too long keeps only its step here.
   */
  readonly link: string | null;
  /** Whether the ID or the link contains a recognized secret. */
  readonly hasSecret?: true;
}

export interface Screen {
  /** The run or lesson. */
  readonly content: View;
  /** The full-window dialog, such as Compare or *Many runs*, that hides the content. */
  readonly overlay: View | null;
}

/** The views to open for a history entry. An address alone may name no content. */
export interface Destination {
  readonly content: View | null;
  readonly overlay: View | null;
}

/** Returns the URL fragment of a screen, without `#`. */
export function addressOf({ content, overlay }: Screen): string {
  const { kind, link } = overlay ?? content;
  return link === null || (kind === 'ownLesson' && !isLessonLink(link)) ? '' : link;
}

/** Whether two views show the same thing, though possibly at different times or steps. */
export function isSameView(one: View | null, other: View | null): boolean {
  return one?.kind === other?.kind && one?.id === other?.id;
}

/** @param state the entry's `history.state`, which any version of the page may have written */
export function readEntry(address: string, state: unknown): Destination {
  if (isScreen(state) && addressOf(state) === address)
    return { content: state.content, overlay: state.overlay ?? null };
  const { lesson } = (state ?? {}) as Record<string, unknown>;
  // Earlier versions stored only the text of a user's lesson.
  if (address === '' && typeof lesson === 'string')
    return { content: { kind: 'ownLesson', id: lesson, link: '' }, overlay: null };
  return readAddress(address);
}

export function readAddress(address: string): Destination {
  const link = normalizeAddress(address);
  if (/^vs\d+\./.test(link)) return { content: null, overlay: { kind: 'compare', id: '', link } };
  if (/^test(?:\.|$)/.test(link)) return { content: null, overlay: { kind: 'test', id: '', link } };
  if (link === GALLERY_LINK) return { content: null, overlay: { kind: 'runs', id: link, link } };
  if (link.startsWith('ask.')) return { content: null, overlay: { kind: 'runs', id: '', link } };
  if (/^hw\d+\./.test(link))
    return { content: null, overlay: { kind: 'assignment', id: '', link } };
  if (isLessonLink(link)) return { content: { kind: 'ownLesson', id: '', link }, overlay: null };
  if (link.startsWith(DRAFT_ADDRESS)) return { content: draftView(link), overlay: null };
  if (link === CLASS_TABLE_LINK)
    return { content: null, overlay: { kind: 'classTable', id: '', link } };
  if (readLearnPage(link) !== undefined)
    return { content: null, overlay: { kind: 'learn', id: link, link } };
  const name = readLessonAddress(link)?.name;
  if (name === LAB_LINK || findPractice(name) || link.startsWith(SAVED_ADDRESS))
    return { content: { kind: 'run', id: '', link }, overlay: null };
  const kind = name === undefined ? 'run' : 'lesson';
  return { content: { kind, id: name ?? '', link }, overlay: null };
}

export function draftView(link: string): View {
  return { kind: 'draft', id: link.replace(/\/.*/, ''), link };
}

export function isScreen(value: unknown): value is Screen {
  const { content, overlay = null } = (value ?? {}) as Record<string, unknown>;
  return isView(content, CONTENTS) && (overlay === null || isView(overlay, OVERLAYS));
}

function isView(value: unknown, kinds: readonly unknown[]): value is View {
  const { kind, id, link } = (value ?? {}) as Record<string, unknown>;
  const isLink = link === null || typeof link === 'string';
  return kinds.includes(kind) && typeof id === 'string' && isLink;
}
