/** The student's side of an assignment: its exercises, their seeds, and which one comes next. */
import {
  assignedSeed,
  readAssignmentLink,
  writeAssignmentLink,
  type Assignment,
} from '../../formats/homework/Assignment.ts';
import type { Lesson } from '../../formats/lessons/Lesson.ts';
import { EXERCISES } from '../../lessons/courses.ts';
import { firstUnplayed } from '../../lessons/moves.ts';
import { openDialog, setDialogLink } from '../layout.ts';
import { forgetLesson, lessonRecord } from '../lesson/lessonRecords.ts';
import { recallText, remember } from '../remembered.ts';
import { runStore } from '../run.ts';
import { ownAssignmentLink, setOwnAssignmentLink } from './openHomework.ts';
import { workOn, type Exercise, type Scope } from './ownWork.ts';
import { studentStore } from './student.ts';
import { forgetChallenge } from '../challenge/challengeRecords.ts';

export interface AssignedExercise extends Exercise {
  readonly status: 'notStarted' | 'started' | 'solved';
  /** The index of the step at which the student continues. */
  readonly at: number;
}

export interface AssignedScope extends Scope {
  readonly exercises: readonly AssignedExercise[];
  readonly seedName: string;
}

export function showAssignment(assignment: Assignment): void {
  openDialog('assignment');
  setDialogLink('assignment', writeAssignmentLink(assignment));
}

/** @returns false if the link is corrupt or from a later version; the error is stored for display */
export function openAssignmentLink(link: string): boolean {
  const read = readAssignmentLink(link);
  if (read.ok) showAssignment(read.value);
  else runStore.setState({ linkError: read.error });
  return read.ok;
}

/** Makes this the assignment that the end of each of its exercises follows. */
export function workOnAssignment(assignment: Assignment): void {
  remember(seedNameKey(assignment), scopeOf(assignment).seedName);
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
  const { name } = studentStore.getState();
  const earlier = scopeFor(assignment, recallText(seedNameKey(assignment), '') || name);
  const hasWork = earlier.exercises.some(
    ({ lesson, status }) => lesson.challenge && status !== 'notStarted',
  );
  return hasWork || earlier.seedName === name ? earlier : scopeFor(assignment, name);
}

function scopeFor(assignment: Assignment, seedName: string): AssignedScope {
  const exercises = assignment.exercises
    .flatMap((name) => EXERCISES.find((one) => one.name === name) ?? [])
    .map((lesson) => withProgress({ lesson, seed: assignedSeed(assignment, seedName, lesson) }));
  return { assignment, seedName, exercises };
}

function withProgress(exercise: Exercise): AssignedExercise {
  const work = workOn(exercise);
  if (work === null || work.claimsSolved)
    return { ...exercise, status: work === null ? 'notStarted' : 'solved', at: 0 };
  const { at, predictions, choices } = lessonRecord(exercise);
  const { lesson } = exercise;
  // The student must continue to the last step, and must not skip a question on the way.
  const latest = firstUnplayed(lesson, predictions, choices) ?? lesson.steps.length - 2;
  return { ...exercise, status: 'started', at: Math.max(0, Math.min(at, latest)) };
}

/** Returns the first unsolved exercise, or the first one that follows the given exercise. */
export function nextAssigned(assignment: Assignment, after?: Lesson): AssignedExercise | null {
  const { exercises } = scopeOf(assignment);
  const from = exercises.findIndex(({ lesson }) => lesson === after) + 1;
  return exercises.slice(from).find(({ status }) => status !== 'solved') ?? null;
}

/** Deletes the work that another student would inherit. */
export function forgetAssignment(assignment: Assignment): void {
  for (const exercise of scopeOf(assignment).exercises) {
    forgetLesson(exercise);
    forgetChallenge(exercise.lesson, exercise.seed);
  }
  remember(seedNameKey(assignment), null);
}

function seedNameKey(assignment: Assignment): string {
  return `seedName.${writeAssignmentLink(assignment)}`;
}
