/** The data that a student hands in, and its validation. See docs/homework.md. */
import { fail, ok } from '../../base/Result.ts';
import { NODES_MAX, RUN_US_MAX } from '../../protocol/limits.ts';
import type { Answer } from '../../protocol/messages.ts';
import type { Solution } from '../lessons/Challenge.ts';
import { LATE, type Choice, type Choices, type FirstAnswer } from '../lessons/Moves.ts';
import { SEED_MAX } from '../questions/Question.ts';
import { migrateSolution } from '../runs/migrateInputs.ts';
import { Checker } from '../validation/Checker.ts';
import { checkInputs } from '../validation/checkInput.ts';
import { checkLabVersion } from '../validation/checkSetup.ts';
import { readInput } from '../validation/readInput.ts';
import {
  checkAssignment,
  EXERCISES_MAX,
  NAME_CHARS_MAX,
  normalizeName,
  type Assignment,
} from './Assignment.ts';
import { EFFORTS, type Effort } from './Effort.ts';

export interface StudentResult {
  readonly engineVersion: number;
  readonly name: string;
  /** The name from which the seeds were derived. It differs if the student corrected the name. */
  readonly seedName: string;
  /** The time on the student's clock, in seconds since 1970. It orders a student's results. */
  readonly copiedAtS: number;
  readonly assignment: Assignment | null;
  /** The exercises that the student has started. */
  readonly works: readonly Work[];
}

export type Work = LessonWork | ChallengeWork;

interface Common {
  readonly exercise: string;
  /** The exercise's `contentIdOf`. */
  readonly content: string;
  readonly seed: number;
  /** The verdict of the student's page. The class table only compares it with its own verdict. */
  readonly claimsSolved: boolean;
  /** Absent in format 1, and in work that a release with that format stored. */
  readonly effort?: Effort;
}

export interface LessonWork extends Common {
  /** The first answers, by step index. */
  readonly answers: Readonly<Record<number, FirstAnswer>>;
  readonly choices: Choices;
}

export interface ChallengeWork extends Common {
  /** The solution, or null if the student has not checked one. */
  readonly solution: Solution | null;
  readonly checks: number;
  readonly hints: number;
}

/** The bound on step indices, options and counts, far above those of any real exercise. */
const COUNT_MAX = 100_000;
const LIST_MAX = 1_000;

/** Validates the shape of a result. The replay checks it against each exercise's own rules. */
export function checkResult(json: unknown): Answer<StudentResult> {
  const check = new Checker();
  const given = check.record(json, 'result');
  const engineVersion = check.whole(given['engineVersion'], 'engineVersion', 0, COUNT_MAX);
  const result: StudentResult = {
    engineVersion,
    name: check.text(given['name'], 'name', NAME_CHARS_MAX),
    seedName: check.text(given['seedName'], 'seedName', NAME_CHARS_MAX),
    copiedAtS: check.whole(given['copiedAtS'], 'copiedAtS', 0, Number.MAX_SAFE_INTEGER),
    assignment: given['assignment'] === null ? null : checkAssignment(check, given['assignment']),
    works: check
      .list(given['works'], 'works', 0, EXERCISES_MAX)
      .map((one) => migrateWork(checkWork(check, one), engineVersion)),
  };
  if (normalizeName(result.name) === '') check.refuse('noName', 'The name is empty.');
  if (new Set(result.works.map(({ exercise }) => exercise)).size < result.works.length)
    check.refuse('exerciseTwice', 'An exercise is listed twice.');
  return check.error === null ? ok(result) : fail(check.error);
}

function migrateWork(work: Work, engineVersion: number): Work {
  if (!('solution' in work) || work.solution === null) return work;
  return { ...work, solution: migrateSolution(work.solution, engineVersion) };
}

function checkWork(check: Checker, value: unknown): Work {
  const given = check.record(value, 'works');
  const common: Common = {
    exercise: check.text(given['exercise'], 'exercise', NAME_CHARS_MAX),
    content: check.text(given['content'], 'content', NAME_CHARS_MAX),
    seed: check.whole(given['seed'], 'seed', 0, SEED_MAX),
    claimsSolved: check.flag(given['claimsSolved'], 'claimsSolved'),
    ...(given['effort'] !== undefined && {
      effort: check.choice(given['effort'], 'effort', EFFORTS),
    }),
  };
  if ('answers' in given)
    return {
      ...common,
      answers: byStep(check, given['answers'], checkAnswer),
      choices: byStep(check, given['choices'], checkChoice),
    };
  return {
    ...common,
    solution: given['solution'] === null ? null : checkSolution(check, given['solution']),
    checks: check.whole(given['checks'], 'checks', 0, COUNT_MAX),
    hints: check.whole(given['hints'], 'hints', 0, COUNT_MAX),
  };
}

function byStep<T>(
  check: Checker,
  value: unknown,
  checkOne: (check: Checker, value: unknown) => T,
): Readonly<Record<number, T>> {
  const entries = Object.entries(check.record(value, 'steps')).map(
    ([step, one]) =>
      [check.whole(Number(step), 'step', 0, COUNT_MAX), checkOne(check, one)] as const,
  );
  return Object.fromEntries(entries);
}

function checkAnswer(check: Checker, value: unknown): FirstAnswer {
  const { option, choices } = check.record(value, 'answers');
  return {
    option: check.whole(option, 'option', LATE, COUNT_MAX),
    choices: byStep(check, choices, checkChoice),
  };
}

function checkChoice(check: Checker, value: unknown): Choice {
  if (!Array.isArray(value)) return check.whole(value, 'choices', 0, COUNT_MAX);
  return check
    .list(value, 'choices', 0, LIST_MAX)
    .map((one) => readInput(check, one, NODES_MAX - 1));
}

function checkSolution(check: Checker, value: unknown): Solution {
  const given = check.record(value, 'solution');
  if ('options' in given) {
    const options = check.list(given['options'], 'options', 0, LIST_MAX);
    const design = { options: options.map((one) => check.whole(one, 'options', 0, COUNT_MAX)) };
    if (given['moved'] === undefined) return design;
    const moves = Object.entries(check.record(given['moved'], 'moved')).map(
      ([name, site]) => [name, check.whole(site, 'moved', 0, COUNT_MAX)] as const,
    );
    return { ...design, moved: Object.fromEntries(moves) };
  }
  // The challenge's node count is not known here, and the inputs may add nodes to it.
  const inputs = checkInputs(given['inputs'], NODES_MAX / 2);
  if (!inputs.ok) check.refuse(inputs.error.code, inputs.error.text);
  const checkedAtUs = check.whole(given['checkedAtUs'], 'checkedAtUs', 0, RUN_US_MAX);
  const rules = checkLabVersion(check, given['labVersion']);
  const older = given['engine11Rules'] === true && ({ engine11Rules: true } as const);
  return { inputs: inputs.ok ? inputs.value : [], checkedAtUs, ...rules, ...older };
}
