/**
 * Opens the lesson, experiment or run in the URL fragment. If requests overlap, the last one wins.
 */
import { lessonStore } from '../store/lesson/lesson.ts';
import { readLessonAddress, type LessonAddress } from '../store/lesson/lessonAddress.ts';
import { oneAtATime } from '../store/oneAtATime.ts';
import { runStore } from '../store/run.ts';
import { settingsStore } from '../store/settings.ts';
import { openLink } from '../files/sharedRuns.ts';
import { isComparing } from '../store/compare/compare.ts';
import { openDialog } from '../store/layout.ts';

const inTurn = oneAtATime();
/**
 * The total number of requests to open a lesson, experiment or run, and the number that are still
 * pending.
 */
let requestCount = 0;
let waiting = 0;

/** Whether a request to open a lesson, experiment or run is still pending. */
export function isOpeningAddress(): boolean {
  return waiting > 0;
}

/** @returns false if the link was rejected or superseded by a later request */
export function openAddress(address: string): Promise<boolean> {
  return openLast(() => {
    if (isComparing()) openDialog(null);
    if (isPairAddress(address)) return openPair(address);
    if (isQuestionAddress(address)) return openQuestion(address);
    const lesson = readLessonAddress(address);
    return lesson === null ? openLink(address) : openLesson(lesson);
  });
}

/** Like `openAddress`, but for any other operation that replaces the page's content. */
export function openLast(open: () => Promise<boolean>): Promise<boolean> {
  const requestId = ++requestCount;
  waiting++;
  return inTurn(async () => {
    try {
      return requestId === requestCount && (await open());
    } finally {
      waiting--;
    }
  });
}

export function isQuestionAddress(address: string): boolean {
  return address.startsWith('ask.');
}

export function isPairAddress(address: string): boolean {
  return /^vs\d+\./.test(address);
}

async function openPair(address: string): Promise<boolean> {
  const { openPairLink } = await import('../store/compare/editPair.ts');
  return openPairLink(address);
}

async function openQuestion(address: string): Promise<boolean> {
  const { openQuestionLink } = await import('../files/sharedQuestions.ts');
  return openQuestionLink(address);
}

async function openLesson(address: LessonAddress): Promise<boolean> {
  const { name, language } = address;
  if (language !== null) settingsStore.setState({ language });
  lessonStore.setState({ isComing: true });
  try {
    const lessons = await import('../store/lesson/playLesson.ts');
    if (lessons.hasLesson(name)) return await lessons.openAddress(address);
  } finally {
    if (lessonStore.getState().isComing) lessonStore.setState({ isComing: false });
  }
  const linkError = { code: 'noLesson', text: `There is no lesson "${name}".`, params: { name } };
  runStore.setState({ linkError });
  return false;
}
