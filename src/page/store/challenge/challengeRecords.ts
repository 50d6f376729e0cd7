/** Stores the learner's work on each challenge in this browser, so that it can be handed in. */
import { type Solution, countHints } from '../../../model/formats/lessons/Challenge.ts';
import { contentIdOf } from '../../../model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { ENGINE_VERSION } from '../../../model/protocol/RunSetup.ts';
import { workNameOf } from '../../../content/lessons/builtInOf.ts';
import { markOf, rankOf, type Mark } from '../../../content/lessons/marks.ts';
import { RELEASED_VERSIONS } from '../../../content/lessons/released/releasedVersions.table.ts';
import { bestMark, markDone } from '../lesson/lessonsDone.ts';
import {
  attemptsIn,
  effortOfStored,
  includesAttempt,
  isSameAttempt,
  readHelp,
  readStoredChallenge,
  type StoredChallenge,
} from '../work/StoredChallenge.ts';
import { work } from '../work/work.ts';

export interface ChallengeRecord extends StoredChallenge {
  /** The highest mark so far, or null if the challenge is unsolved. */
  readonly mark: Mark | null;
}

/** The attempt that this tab last resumed or stored, by its record's key. A tab replaces only that one. */
const ownAttempts = new Map<string, Solution | null>();

/** Returns the work with one seed, and the hints of all seeds and of released versions. */
export function challengeRecord(lesson: Lesson, seed: number): ChallengeRecord {
  const stored = storedChallenge(lesson, seed);
  const { hintsShown, hasSeenDiagnosis } = helpWith(lesson);
  const { challenge } = lesson;
  const earlier = RELEASED_VERSIONS.filter(([name]) => name === lesson.name).map(
    ([, content]) => storedChallenge(lesson, seed, content).hintsShown,
  );
  const shared = Math.min(
    challenge ? countHints(challenge) : 0,
    hasSeenDiagnosis ? Infinity : Math.max(hintsShown, ...earlier),
  );
  const mark = markOfStored(stored, challenge?.par);
  return { ...stored, hintsShown: Math.max(stored.hintsShown, shared), mark };
}

/** @param content the version of the challenge */
export function storedChallenge(
  lesson: Lesson,
  seed: number,
  content = contentIdOf(lesson),
): StoredChallenge {
  return readStoredChallenge(work.read(keyOf(lesson, seed, content)));
}

export function markOfStored(stored: StoredChallenge, par: number | undefined): Mark | null {
  return stored.solvedIn === null ? null : markOf(effortOfStored(stored), stored.solvedIn, par);
}

/**
 * @param solvedIn the number of actions, or null if the solution missed the goal
 * @returns the mark of this solution, which may be lower than an earlier one
 */
export function recordCheck(
  lesson: Lesson,
  seed: number,
  solution: Solution,
  solvedIn: number | null,
): Mark | null {
  const known = challengeRecord(lesson, seed);
  const effort = known.hintsShown > 0 || helpWith(lesson).hasSeenDiagnosis ? 'helped' : 'own';
  const mark = solvedIn === null ? null : markOf(effort, solvedIn, lesson.challenge?.par);
  const isBest =
    mark === known.mark
      ? (solvedIn ?? Infinity) <= (known.solvedIn ?? Infinity)
      : rankOf(mark) > rankOf(known.mark);
  update(lesson, seed, { checks: known.checks + 1, ...(isBest && { solution, solvedIn, effort }) });
  if (mark !== null) markDone(workNameOf(lesson), mark);
  return mark;
}

/** Returns the latest attempt, which this tab continues from now on. */
export function resumeAttempt(lesson: Lesson, seed: number): Solution | null {
  const { draft } = storedChallenge(lesson, seed);
  ownAttempts.set(keyOf(lesson, seed), draft);
  return draft;
}

/** Replaces this tab's attempt. Null stands for a fresh start. */
export function recordAttempt(lesson: Lesson, seed: number, draft: Solution | null): void {
  const own = ownAttempt(lesson, seed);
  const stored = storedChallenge(lesson, seed);
  // A lab that is merely open must not displace the attempt on which the learner works elsewhere.
  if (isSameAttempt(draft, own) && stored.draft && !isSameAttempt(stored.draft, own)) return;
  const others = attemptsIn(stored).filter((one) => !isSameAttempt(one, own));
  storeAttempts(lesson, seed, draft, others);
}

/** Makes an attempt the latest one, and keeps all others, including this tab's. */
export function preferAttempt(lesson: Lesson, seed: number, draft: Solution): void {
  storeAttempts(lesson, seed, draft, attemptsIn(storedChallenge(lesson, seed)));
}

/** Lists the stored attempts that have something that this tab's attempt lacks, newest first. */
export function otherAttempts(lesson: Lesson, seed: number): readonly Solution[] {
  const own = ownAttempt(lesson, seed);
  return attemptsIn(storedChallenge(lesson, seed)).filter((one) => !includesAttempt(own, one));
}

export function deleteAttempt(lesson: Lesson, seed: number, attempt: Solution): void {
  const others = otherAttempts(lesson, seed).filter((one) => !isSameAttempt(one, attempt));
  storeAttempts(lesson, seed, ownAttempt(lesson, seed), others);
}

export function ownAttempt(lesson: Lesson, seed: number): Solution | null {
  return ownAttempts.get(keyOf(lesson, seed)) ?? null;
}

function storeAttempts(
  lesson: Lesson,
  seed: number,
  draft: Solution | null,
  others: readonly Solution[],
): void {
  ownAttempts.set(keyOf(lesson, seed), draft);
  update(lesson, seed, {
    draft,
    otherDrafts: others.filter((one) => !includesAttempt(draft, one)),
  });
}

export function recordHints(lesson: Lesson, seed: number, hintsShown: number): void {
  if (hintsShown > storedChallenge(lesson, seed).hintsShown) update(lesson, seed, { hintsShown });
  const help = helpWith(lesson);
  if (hintsShown > help.hintsShown) work.write(helpKeyOf(lesson), { ...help, hintsShown });
}

/** Counts the lines of a lab's step as one hint, however often they are shown. */
export function recordLinesShown(lesson: Lesson, seed: number, step: number): void {
  const key = `challenge.${workNameOf(lesson)}.lines`;
  const stored = work.read(key);
  const steps = new Set([...(Array.isArray(stored) ? stored : []), step]);
  work.write(key, [...steps]);
  recordHints(lesson, seed, steps.size);
}

/** Whether the learner would be charged for every hint if the page showed the incident's cause now. */
export function wouldRevealDiagnosis(lesson: Lesson): boolean {
  const isUnsolved = lesson.challenge?.level === 'fix' && bestMark(workNameOf(lesson)) === null;
  return isUnsolved && !helpWith(lesson).hasSeenDiagnosis;
}

export function recordDiagnosisSeen(lesson: Lesson): void {
  work.write(helpKeyOf(lesson), { ...helpWith(lesson), hasSeenDiagnosis: true });
}

/** A solution keeps its effort, so a hint that the learner reads afterwards does not lower the mark. */
function update(lesson: Lesson, seed: number, change: Partial<StoredChallenge>): void {
  const stored = storedChallenge(lesson, seed);
  const kept = stored.solvedIn !== null && { effort: effortOfStored(stored) };
  work.write(keyOf(lesson, seed), { ...stored, ...kept, ...change, engineVersion: ENGINE_VERSION });
}

function helpWith(lesson: Lesson) {
  return readHelp(work.read(helpKeyOf(lesson)));
}

/** The key includes the content, because a solution may not solve an edited challenge. */
function keyOf(lesson: Lesson, seed: number, content = contentIdOf(lesson)): string {
  return `challenge.${workNameOf(lesson, content)}.${content}.${seed}`;
}

function helpKeyOf(lesson: Lesson): string {
  return `challenge.${workNameOf(lesson)}.help`;
}
