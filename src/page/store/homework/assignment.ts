/** The student's side of an assignment: its exercises, their seeds, and which one comes next. */
import {
  assignedSeed,
  readAssignmentLink,
  writeAssignmentLink,
  type Assignment,
} from '../../../model/formats/homework/Assignment.ts';
import {
  readCarryingLink,
  writeCarryingLink,
} from '../../../model/formats/homework/carriedLessons.ts';
import { lessonContents } from '../../../model/formats/lessons/recordedBranches.ts';
import { contentIdOf } from '../../../model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { EXERCISES } from '../../../content/lessons/courses.ts';
import { isSolvedMark, type Mark } from '../../../content/lessons/marks.ts';
import { firstUnplayed } from '../../../content/lessons/moves.ts';
import { openDialog, setDialogLink } from '../layout.ts';
import { lessonRecord } from '../lesson/lessonRecords.ts';
import { readWorkText, work } from '../work/work.ts';
import { findCarried, keepCarried } from './carriedLessons.ts';
import { ownAssignmentLink, setOwnAssignmentLink } from './ownAssignment.ts';
import { markedWorkOn, type Exercise, type ResultScope } from './ownWork.ts';
import { studentName } from './student.ts';
import type { Workspace } from '../session/session.ts';

export interface AssignedExercise extends Exercise {
  readonly status: 'notStarted' | 'started' | Mark;
  /** Whether the status is that of work on the version of an earlier release. */
  readonly hasChanged: boolean;
  /** The index of the step at which the student continues. */
  readonly at: number;
}

export interface AssignedScope extends ResultScope {
  readonly exercises: readonly AssignedExercise[];
  readonly seedName: string;
}

export async function showAssignment(assignment: Assignment): Promise<void> {
  const lessons = assignment.exercises.flatMap((name) => findCarried(name) ?? []);
  const link = await writeCarryingLink({ assignment, lessons });
  openDialog('assignment');
  const address = link.ok ? link.value : writeAssignmentLink(assignment);
  setDialogLink('assignment', address, lessons.map(lessonContents));
}

/** @returns false if the link is corrupt or from a later version; the error is stored for display */
export async function openAssignmentLink(workspace: Workspace, link: string): Promise<boolean> {
  const read = await readCarryingLink(link);
  if (!read.ok) {
    workspace.session.setState({ linkError: read.error });
    return false;
  }
  for (const lesson of read.value.lessons) keepCarried(lesson);
  await showAssignment(read.value.assignment);
  return true;
}

/** Makes this the assignment that the end of each of its exercises follows. */
export function workOnAssignment(assignment: Assignment): void {
  work.write(seedNameKey(assignment), scopeOf(assignment).seedName);
  setOwnAssignmentLink(writeAssignmentLink(assignment));
}

/** Returns the student's assignment if it contains this exercise with this seed. */
export function assignmentOf(lesson: Lesson, seed: number): Assignment | null {
  const read = readAssignmentLink(ownAssignmentLink());
  if (!read.ok) return null;
  const { exercises } = scopeOf(read.value);
  return exercises.some((one) => one.lesson === lesson && one.seed === seed) ? read.value : null;
}

/**
 * Returns the exercises that this page has, with the student's seeds. After a correction of the
 * name, the earlier name keeps deciding the seeds if the student has worked on a challenge with them.
 */
export function scopeOf(assignment: Assignment): AssignedScope {
  const name = studentName();
  const earlier = scopeFor(assignment, readWorkText(seedNameKey(assignment)) || name);
  const hasWork = earlier.exercises.some(
    ({ lesson, status }) => lesson.challenge && status !== 'notStarted',
  );
  return hasWork || earlier.seedName === name ? earlier : scopeFor(assignment, name);
}

function scopeFor(assignment: Assignment, seedName: string): AssignedScope {
  const exercises = assignment.exercises
    .flatMap((name) => EXERCISES.find((one) => one.name === name) ?? findCarried(name) ?? [])
    .map((lesson) => withProgress({ lesson, seed: assignedSeed(assignment, seedName, lesson) }));
  return { assignment, seedName, exercises };
}

function withProgress(exercise: Exercise): AssignedExercise {
  const { lesson } = exercise;
  const best = markedWorkOn(exercise);
  if (best === null) return { ...exercise, status: 'notStarted', hasChanged: false, at: 0 };
  const hasChanged = best.work.content !== contentIdOf(lesson);
  if (best.mark !== null) return { ...exercise, status: best.mark, hasChanged, at: 0 };
  const { at, predictions, choices } = lessonRecord(exercise);
  // The student must continue to the last step, and must not skip a question on the way.
  const latest = firstUnplayed(lesson, predictions, choices) ?? lesson.steps.length - 2;
  return { ...exercise, status: 'started', hasChanged, at: Math.max(0, Math.min(at, latest)) };
}

/** Returns the first unsolved exercise, or the first one that follows the given exercise. */
export function nextAssigned(assignment: Assignment, after?: Lesson): AssignedExercise | null {
  const { exercises } = scopeOf(assignment);
  const from = exercises.findIndex(({ lesson }) => lesson === after) + 1;
  const isOpen = ({ status }: AssignedExercise): boolean =>
    status === 'notStarted' || status === 'started' || !isSolvedMark(status);
  return exercises.slice(from).find(isOpen) ?? null;
}

/** Deletes all stored work, hints and marks, which another student would inherit. */
export function forgetStudent(): void {
  work.remove(/^(?:(?:lesson|challenge|mark|seedName)\.|lessons(?:Done|Attempted)$|lessonBegun$)/);
}

function seedNameKey(assignment: Assignment): string {
  return `seedName.${writeAssignmentLink(assignment)}`;
}
