/** Collects the student's stored work in the form in which it is handed in. */
import type { Assignment } from '../../formats/homework/Assignment.ts';
import type { StudentResult, Work } from '../../formats/homework/StudentResult.ts';
import { contentIdOf } from '../../formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../formats/lessons/Lesson.ts';
import { deviationsOf } from '../../lessons/moves.ts';
import { ENGINE_VERSION } from '../../protocol/RunSetup.ts';
import { challengeRecord } from '../challenge/challengeRecords.ts';
import { lessonRecord } from '../lesson/lessonRecords.ts';
import { studentStore } from './student.ts';

export interface Exercise {
  readonly lesson: Lesson;
  readonly seed: number;
}

/** The exercises that one result covers. */
export interface Scope {
  readonly exercises: readonly Exercise[];
  readonly assignment: Assignment | null;
  readonly seedName: string | null;
}

/** @returns null if the student has not started the exercise */
export function workOn({ lesson, seed }: Exercise): Work | null {
  const common = { exercise: lesson.name, content: contentIdOf(lesson), seed };
  if (lesson.challenge !== undefined) {
    const { solution, solvedIn, checks, hintsShown, draft } = challengeRecord(lesson, seed);
    if (solution === null && draft === null && hintsShown === 0) return null;
    return { ...common, claimsSolved: solvedIn !== null, solution, checks, hints: hintsShown };
  }
  const { firstAnswers, revealedWith, solution, choices } = lessonRecord({ lesson, seed });
  const answers = Object.entries(firstAnswers).map(([step, option]) => {
    const revealed = revealedWith[Number(step)] ?? deviationsOf(lesson, choices);
    return [step, { option, choices: revealed }] as const;
  });
  if (solution === null && answers.length + Object.keys(choices).length === 0) return null;
  const moves = { answers: Object.fromEntries(answers), choices: solution ?? choices };
  return { ...common, claimsSolved: solution !== null, ...moves };
}

export function ownResult({ exercises, assignment, seedName }: Scope): StudentResult {
  const { name } = studentStore.getState();
  return {
    engineVersion: ENGINE_VERSION,
    name,
    seedName: seedName ?? name,
    copiedAtS: Math.floor(Date.now() / 1_000),
    assignment,
    works: exercises.flatMap((exercise) => workOn(exercise) ?? []),
  };
}
