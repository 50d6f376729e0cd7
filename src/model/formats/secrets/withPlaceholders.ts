/** Prepares whatever the page shares. See "Passwords" in docs/embedding.md. */
import type { Lesson } from '../lessons/Lesson.ts';
import { findPasswords } from './KnownPasswords.ts';
import { Placeholders } from './Placeholders.ts';

export interface Masked<Data> {
  /** It is the given object if that has no password. */
  readonly data: Data;
  /** Whether a password was also part of a key, a value or another text, which may change a run. */
  readonly hasChangedData: boolean;
}

const maskedLessons = new WeakMap<Lesson, Masked<Lesson>>();

/** @param exercise the exercise that the data belongs to, whose own passwords stay whole */
export function withPlaceholders<Data>(data: Data, exercise: unknown = null): Masked<Data> {
  const { distinctive, ordinary } = findPasswords(exercise);
  const placeholders = new Placeholders(findPasswords(data), [...distinctive, ...ordinary]);
  const masked = placeholders.inData(data);
  const isSame = JSON.stringify(masked) === JSON.stringify(data);
  return { data: isSame ? data : masked, hasChangedData: placeholders.hasChangedData };
}

/** A lesson in which the learner types commands keeps its passwords, because the learner needs them. */
export function maskLesson(lesson: Lesson): Masked<Lesson> {
  const isExercise = lesson.challenge !== undefined || lesson.steps.some(({ task }) => task);
  const masked =
    maskedLessons.get(lesson) ??
    (isExercise ? { data: lesson, hasChangedData: false } : withPlaceholders(lesson));
  maskedLessons.set(lesson, masked);
  return masked;
}
