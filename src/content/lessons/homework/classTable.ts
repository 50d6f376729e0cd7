/** Builds the class table from the submitted results and the replays that have finished. */
import type { Result } from '../../../model/base/Result.ts';
import {
  assignedSeed,
  normalizeName,
  writeAssignmentLink,
  type Assignment,
} from '../../../model/formats/homework/Assignment.ts';
import type { Damage } from '../../../model/formats/homework/resultText.ts';
import type { StudentResult, Work } from '../../../model/formats/homework/StudentResult.ts';
import { contentIdOf } from '../../../model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { withEngine11Rules } from '../../../model/formats/lessons/engine11Rules.ts';
import { ENGINE_11, ENGINE_VERSION } from '../../../model/protocol/RunSetup.ts';
import { maskLesson } from '../../../model/formats/secrets/withPlaceholders.ts';
import { countActions } from '../challenges/allowedActions.ts';
import { opensAtUs } from '../challenges/challengeRuns.ts';
import { cellOf, judgeWork, type WorkCell, type ReplayOf, type WorkProblem } from './judgeWork.ts';

export interface Submission {
  /** The file's name or the paste's number, and the position there. */
  readonly source: string;
  /** The readable name in front of the result. */
  readonly label: string;
  readonly read: Result<StudentResult, Damage>;
}

type ResultProblem = 'otherAssignment' | 'wrongSeed' | 'duplicate' | 'replaced';
type Note = 'relabelled' | 'renamed' | 'olderEngine' | 'changedExercise' | 'sameActions';

export interface Remark {
  readonly reason: Damage | ResultProblem | WorkProblem | Note;
  readonly student: string;
  readonly source: string;
  /** The name of the exercise, or empty if the remark is about the whole result. */
  readonly exercise: string;
  /** Another name or a worker's message, for the reasons that quote one. */
  readonly detail: string;
}

export interface StudentRow {
  readonly name: string;
  /** The cells by the name of their exercise. An exercise that was not started has none. */
  readonly cells: ReadonlyMap<string, WorkCell>;
  readonly remarks: readonly Remark[];
}

export interface Group {
  /** The assignment's link, or empty for the results that belong to no assignment. */
  readonly key: string;
  readonly assignment: Assignment | null;
  readonly results: number;
}

export interface ExerciseColumn {
  readonly name: string;
  readonly lesson: Lesson | null;
}

export interface ClassTable {
  /** The assignments that the results belong to, most frequent first. */
  readonly groups: readonly Group[];
  readonly shown: Group | null;
  readonly columns: readonly ExerciseColumn[];
  readonly rows: readonly StudentRow[];
  /** The results that are not in the table. */
  readonly leftOut: readonly Remark[];
}

interface Valid extends Submission {
  readonly result: StudentResult;
}

/**
 * @param lessons the known exercises, possibly with several versions of one, the current one first
 * @param chosen the key of the group to show; defaults to the largest group
 */
export function buildClassTable(
  submissions: readonly Submission[],
  lessons: readonly Lesson[],
  replayOf: ReplayOf,
  chosen: string | null = null,
): ClassTable {
  const leftOut: Remark[] = [];
  const valid = submissions.flatMap((one): Valid[] => {
    if (one.read.ok) return [{ ...one, result: one.read.value }];
    leftOut.push(remarkOn(one, one.read.error));
    return [];
  });
  const groups = groupsOf(valid);
  const shown = groups.find(({ key }) => key === chosen) ?? groups[0] ?? null;
  const accepted = valid.filter((one) => {
    const { assignment } = one.result;
    if (keyOf(assignment) !== shown?.key) leftOut.push(remarkOn(one, 'otherAssignment'));
    else if (!hasOwnSeeds(one.result, lessons)) leftOut.push(remarkOn(one, 'wrongSeed'));
    else return true;
    return false;
  });
  const students = Map.groupBy(accepted, ({ result }) => normalizeName(result.name));
  const rows = Array.from(students.values(), (own) => rowOf(own, lessons, replayOf, leftOut));
  const names =
    shown?.assignment?.exercises ?? new Set(rows.flatMap(({ cells }) => [...cells.keys()]));
  const columns = [...names].map((name) => ({
    name,
    lesson: lessons.find((one) => one.name === name) ?? null,
  }));
  const sorted = withSameActions(rows).toSorted((a, b) => COLLATOR.compare(a.name, b.name));
  return { groups, shown, columns, rows: sorted, leftOut };
}

const COLLATOR = new Intl.Collator(undefined, { numeric: true });

function groupsOf(valid: readonly Valid[]): readonly Group[] {
  const assignments = valid.map(({ result }) => result.assignment);
  return [...Map.groupBy(assignments, keyOf)]
    .map(([key, all]) => ({ key, assignment: all[0] ?? null, results: all.length }))
    .toSorted((a, b) => b.results - a.results);
}

function keyOf(assignment: Assignment | null): string {
  return assignment === null ? '' : writeAssignmentLink(assignment);
}

/** Whether every exercise belongs to the assignment and was played with the student's seed. */
function hasOwnSeeds(
  { assignment, seedName, works }: StudentResult,
  lessons: readonly Lesson[],
): boolean {
  if (assignment === null) return true;
  return works.every((work) => {
    const lesson = lessonOf(work, lessons);
    const isOwn = lesson === undefined || work.seed === assignedSeed(assignment, seedName, lesson);
    return isOwn && assignment.exercises.includes(work.exercise);
  });
}

/** A student may have played the lesson with its passwords, or with placeholders for them. */
function lessonOf({ exercise, content }: Work, lessons: readonly Lesson[]): Lesson | undefined {
  const named = lessons.filter(({ name }) => name === exercise);
  const isPlayed = (lesson: Lesson): boolean => contentIdOf(lesson) === content;
  return named.find(isPlayed) ?? named.map((one) => maskLesson(one).data).find(isPlayed);
}

function isCurrent(lesson: Lesson, lessons: readonly Lesson[]): boolean {
  const current = lessons.find(({ name }) => name === lesson.name) ?? lesson;
  return lesson === current || lesson === maskLesson(current).data;
}

/** Takes each exercise from the student's latest result that has it. */
function rowOf(
  own: readonly Valid[],
  lessons: readonly Lesson[],
  replayOf: ReplayOf,
  leftOut: Remark[],
): StudentRow {
  const [latest = own[0] as Valid, ...earlier] = own.toSorted(
    (a, b) => b.result.copiedAtS - a.result.copiedAtS,
  );
  const cells = new Map<string, WorkCell>();
  const remarks: Remark[] = [];
  for (const one of [latest, ...earlier]) {
    const { works } = one.result;
    const fresh = works.filter(({ exercise }) => !cells.has(exercise));
    const isChanged = works.some((work) => !isSame(cells.get(work.exercise)?.work ?? work, work));
    if (one !== latest && fresh.length === 0) {
      leftOut.push(remarkOn(one, isChanged ? 'replaced' : 'duplicate'));
      remarks.push(...notesOn(one).filter(({ reason }) => reason === 'relabelled'));
      continue;
    }
    remarks.push(...notesOn(one), ...(isChanged ? [remarkOn(one, 'replaced')] : []));
    for (const work of fresh) {
      const cell = cellFor(work, lessons, replayUnder(one.result.engineVersion, replayOf));
      cells.set(work.exercise, cell);
      if (cell.problem !== null)
        remarks.push(remarkOn(one, cell.problem, cell.detail, work.exercise));
      if (cell.lesson !== null && !isCurrent(cell.lesson, lessons))
        remarks.push(remarkOn(one, 'changedExercise', '', work.exercise));
    }
  }
  return { name: latest.result.name, cells, remarks };
}

/** The answers in a built-in lesson are judged by the rules of the engine on which the student gave them. */
function replayUnder(engineVersion: number, replayOf: ReplayOf): ReplayOf {
  if (engineVersion > ENGINE_11) return replayOf;
  return (attempt) => replayOf({ ...attempt, lesson: withEngine11Rules(attempt.lesson) });
}

function isSame(one: Work, other: Work): boolean {
  return one === other || JSON.stringify(one) === JSON.stringify(other);
}

function cellFor(work: Work, lessons: readonly Lesson[], replayOf: ReplayOf): WorkCell {
  const lesson = lessonOf(work, lessons);
  if (lesson !== undefined) return judgeWork(work, lesson, replayOf);
  const isKnown = lessons.some(({ name }) => name === work.exercise);
  const problem = isKnown ? 'editedExercise' : 'unknownExercise';
  return cellOf(work, null, { status: 'unknown', problem });
}

function notesOn(one: Valid): readonly Remark[] {
  const { name, seedName, engineVersion } = one.result;
  const isRenamed = normalizeName(name) !== normalizeName(seedName);
  return [
    ...(isOtherName(one.label, name) ? [remarkOn(one, 'relabelled', one.label)] : []),
    ...(isRenamed ? [remarkOn(one, 'renamed', seedName)] : []),
    ...(engineVersion < ENGINE_VERSION ? [remarkOn(one, 'olderEngine')] : []),
  ];
}

/** Matches the characters that appear when a program reads a text in the wrong encoding. */
const GARBLED = /[?\u0080-\u00ff\ufffd\udc80-\udcff]/gu;

function isOtherName(label: string, name: string): boolean {
  const [given, own] = [label, name].map((one) =>
    normalizeName(one).replaceAll(/[^\p{L}\p{N}]/gu, ''),
  );
  const isGarbled = /[^ -~]/.test(name) && label.match(GARBLED)?.some((one) => !name.includes(one));
  return given !== '' && given !== own && !isGarbled;
}

/** Adds a note to the students whose actions in a challenge agree to the microsecond. */
function withSameActions(rows: readonly StudentRow[]): readonly StudentRow[] {
  const timed = rows.flatMap((row) =>
    [...row.cells.values()].flatMap(({ work, lesson }) => {
      const solution = 'solution' in work ? work.solution : null;
      if (lesson === null || solution === null || 'options' in solution) return [];
      // Students who act while the challenge is still paused at its start agree by chance.
      const isTimed = solution.checkedAtUs > opensAtUs(lesson) && countActions(solution.inputs) > 0;
      return isTimed ? [{ row, exercise: work.exercise, solution }] : [];
    }),
  );
  const alike = Map.groupBy(timed, (one) => JSON.stringify([one.exercise, one.solution]));
  const notes = [...alike.values()]
    .filter((same) => same.length > 1)
    .flatMap((same) =>
      same.map(({ row, exercise }, at): Remark => {
        const detail = same[at === 0 ? 1 : 0]?.row.name ?? '';
        return { reason: 'sameActions', student: row.name, source: '', exercise, detail };
      }),
    );
  return rows.map((row) => ({
    ...row,
    remarks: [...row.remarks, ...notes.filter(({ student }) => student === row.name)],
  }));
}

function remarkOn(
  { source, label, read }: Submission,
  reason: Remark['reason'],
  detail = '',
  exercise = '',
): Remark {
  return { reason, student: read.ok ? read.value.name : label, source, exercise, detail };
}
