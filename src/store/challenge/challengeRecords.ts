/** Stores the learner's work on each challenge in this browser, so that it can be handed in. */
import { isRecord } from '../../base/isRecord.ts';
import type { Solution } from '../../formats/lessons/Challenge.ts';
import { recall, remember } from '../remembered.ts';
import { contentIdOf } from '../../formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../formats/lessons/Lesson.ts';

export interface ChallengeRecord {
  /** The shortest solution that met the goal, or else the last one that was checked. */
  readonly solution: Solution | null;
  /** The number of actions in `solution` if it met the goal, and otherwise null. */
  readonly solvedIn: number | null;
  readonly checks: number;
  readonly hintsShown: number;
  /** The attempt in progress, which a reload restores. */
  readonly draft: Solution | null;
}

const UNTRIED: ChallengeRecord = {
  solution: null,
  solvedIn: null,
  checks: 0,
  hintsShown: 0,
  draft: null,
};

/** The stored solution is not validated here, because the judge validates every solution. */
export function challengeRecord(lesson: Lesson, seed: number): ChallengeRecord {
  const stored = recall(keyOf(lesson, seed));
  if (!isRecord(stored)) return UNTRIED;
  const { solution, solvedIn, checks, hintsShown, draft } = stored;
  return {
    solution: isRecord(solution) ? (solution as unknown as Solution) : null,
    solvedIn: typeof solvedIn === 'number' ? solvedIn : null,
    checks: typeof checks === 'number' ? checks : 0,
    hintsShown: typeof hintsShown === 'number' ? hintsShown : 0,
    draft: isRecord(draft) ? (draft as unknown as Solution) : null,
  };
}

/** @param solvedIn the number of actions, or null if the solution missed the goal */
export function recordCheck(
  lesson: Lesson,
  seed: number,
  solution: Solution,
  solvedIn: number | null,
): void {
  const known = challengeRecord(lesson, seed);
  const isBest = (solvedIn ?? Infinity) <= (known.solvedIn ?? Infinity);
  const checked = { ...known, checks: known.checks + 1, ...(isBest && { solution, solvedIn }) };
  remember(keyOf(lesson, seed), checked);
}

export function recordProgress(
  lesson: Lesson,
  seed: number,
  progress: Partial<Pick<ChallengeRecord, 'hintsShown' | 'draft'>>,
): void {
  remember(keyOf(lesson, seed), { ...challengeRecord(lesson, seed), ...progress });
}

export function forgetChallenge(lesson: Lesson, seed: number): void {
  remember(keyOf(lesson, seed), null);
}

/** The key includes the content, because a solution may not solve an edited challenge. */
function keyOf(lesson: Lesson, seed: number): string {
  return `challenge.${lesson.name}.${contentIdOf(lesson)}.${seed}`;
}
