/**
 * Toast notices. Views and events from the simulation worker add them, and the app translates and
 * displays them.
 *
 * There is at most one notice per topic, and a new one replaces the previous one. A notice
 * disappears after a timeout, or earlier when it no longer applies: when another run is opened, or
 * as its topic (`TOPICS`) specifies.
 */
import { createStore } from 'zustand/vanilla';

/**
 * A notice's topic, which determines when the notice is dismissed:
 *
 * - `action`: on the user's next action or selection.
 * - `branch`: on a switch to another branch.
 * - `copy`: on the next copy to the clipboard.
 * - `file`: when another file is loaded.
 * - `run`: when the run is closed.
 */
export type NoticeTopic = 'action' | 'branch' | 'copy' | 'file' | 'run';

/**
 * Maps a notice's message key (`code`) to its topic. A notice that is not listed is about the
 * user's latest action.
 */
const TOPICS: Readonly<Record<string, NoticeTopic>> = {
  branched: 'branch',
  freshBranch: 'branch',
  copied: 'copy',
  copyFailed: 'copy',
  laterVersion: 'file',
  lessonBad: 'file',
  linkTooLong: 'run',
  problem: 'run',
  runFileTooLarge: 'file',
  runTooLarge: 'run',
  secrets: 'run',
  serverLacks: 'run',
  serverNearest: 'run',
};

/** Matches the message keys of notices about files that the user opened, or uploaded to a node. */
const ABOUT_FILES = /^(?:file|given)/;

export interface PageNotice {
  /** The notice's ID, which stays the same when an identical notice is repeated. */
  readonly id: number;
  readonly topic: NoticeTopic;
  /** Key of a message in the `notices` strings. */
  readonly code: string;
  readonly params: Readonly<Record<string, string | number>>;
  readonly tone: 'info' | 'bad';
  /**
   * English text from the simulation worker, shown if there is no translated message for `code`.
   */
  readonly text: string;
}

export interface NoticeState {
  readonly latest: PageNotice | null;
  /** The notices that still apply, by topic. */
  readonly active: Readonly<Partial<Record<NoticeTopic, PageNotice>>>;
}

export const noticeStore = createStore<NoticeState>()(() => ({ latest: null, active: {} }));

let lastId = 0;

export function notify(
  code: string,
  tone: PageNotice['tone'] = 'info',
  params: PageNotice['params'] = {},
  text = '',
): void {
  const topic = TOPICS[code] ?? (ABOUT_FILES.test(code) ? 'file' : 'action');
  const known = noticeStore.getState().active[topic];
  const id = known?.code === code ? known.id : ++lastId;
  const latest = { id, topic, code, params, tone, text };
  noticeStore.setState(({ active }) => ({ latest, active: { ...active, [topic]: latest } }));
}

/**
 * Shows a notice that a file is too large. The size in MB is rounded up, so that it never appears
 * to be within the limit.
 */
export function notifyTooLarge(code: string, name: string, bytes: number, bytesMax: number): void {
  const size = Math.ceil((bytes / MEGABYTE) * 10) / 10;
  notify(code, 'bad', { name, size, max: bytesMax / MEGABYTE });
}

const MEGABYTE = 2 ** 20;

/** Dismisses the notice for a topic. */
export function endNotice(topic: NoticeTopic): void {
  const { active } = noticeStore.getState();
  if (active[topic] === undefined) return;
  const { [topic]: _ended, ...others } = active;
  noticeStore.setState({ active: others });
}

/** Dismisses all notices. Called when another run is opened. */
export function endNotices(): void {
  noticeStore.setState({ active: {} });
}
