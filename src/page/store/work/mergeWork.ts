/**
 * Lists the kinds of work, and combines two versions of a value so that neither is lost. A mark
 * never falls, and two texts or attempts are both kept. A new kind of work needs a row in `KINDS`.
 */
import { MARKS } from '../../../content/lessons/marks.ts';
import { mergeDrafts, readDrafts } from './Draft.ts';
import { mergeLessonRecords } from './LessonRecord.ts';
import { mergeChallenges, readHelp } from './StoredChallenge.ts';

type Merge = (older: unknown, newer: unknown) => unknown;

/** The first row that matches a key applies. */
const KINDS: readonly (readonly [keys: RegExp, merge: Merge])[] = [
  [/^programs$/, (older, newer) => mergeDrafts(readDrafts(newer), readDrafts(older))],
  [/^lessonDraft\.[\w-]+$/, union],
  [/^lessonQuestions\.[\w-]+$/, union],
  [/^lesson\./, mergeLessonRecords],
  [/^challenge\..*\.help$/, mergeHelp],
  [/^(?:challenge\..*\.lines|lessonsDone|lessonsAttempted)$/, union],
  [/^challenge\./, mergeChallenges],
  [/^mark\./, (older, newer) => MARKS.findLast((one) => one === older || one === newer) ?? null],
  // Another name would select other seeds, and so hide the stored solutions.
  [/^seedName\./, (older) => older],
  [/^carried\./, (older) => older],
  [/^(?:studentName|assignment|lessonBegun|experiment\.[\w-]+)$/, (_older, newer) => newer],
];

export function isWorkKey(key: string): boolean {
  return KINDS.some(([keys]) => keys.test(key));
}

/** Both versions are untrusted. Null stands for a missing one. */
export function mergeWork(key: string, older: unknown, newer: unknown): unknown {
  if (older === null || newer === null) return older ?? newer;
  if (JSON.stringify(older) === JSON.stringify(newer)) return newer;
  const [, merge] = KINDS.find(([keys]) => keys.test(key)) ?? [];
  return merge ? merge(older, newer) : newer;
}

function union(older: unknown, newer: unknown): unknown {
  return [...new Set([newer, older].filter(Array.isArray).flat())];
}

function mergeHelp(older: unknown, newer: unknown): unknown {
  const both = [older, newer].map(readHelp);
  return {
    hintsShown: Math.max(...both.map(({ hintsShown }) => hintsShown)),
    hasSeenDiagnosis: both.some(({ hasSeenDiagnosis }) => hasSeenDiagnosis),
  };
}
