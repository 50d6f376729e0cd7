import { InputError, shortened } from '../InputError.ts';

/** One of the settings of a choice. */
export interface Setting {
  /** Its first word, in small letters. */
  readonly name: string;
  readonly value: string;
  /** All of it, as it was written. */
  readonly text: string;
}

/** Semicolons and line ends part them; lines of a redis.conf may bring their comments. */
export function splitSettings(text: string): readonly Setting[] {
  const lines = text.split(/[\r\n]+/).filter((line) => !line.trimStart().startsWith('#'));
  return lines
    .flatMap((line) => line.split(/[;；]/))
    .map((part) => part.trim().split(/\s+/))
    .filter(([first]) => first !== '')
    .map((words) => ({
      name: words[0]?.toLowerCase() ?? '',
      value: words.slice(1).join(' '),
      text: words.join(' '),
    }));
}

/** The last of that name. */
export function settingCalled(settings: readonly Setting[], name: string): Setting | undefined {
  return settings.findLast((one) => one.name === name);
}

/** @throws Misread */
export function wholeOf({ name, value }: Omit<Setting, 'text'>, min: number, max: number): number {
  const number = /^\d{1,12}$/.test(value) ? Number(value) : NaN;
  if (number >= min && number <= max) return number;
  const given = shortened(value);
  const text = `${name} must be a whole number from ${min} to ${max}, not '${given}'.`;
  throw new InputError('notWithin', text, { name, min, max, given });
}
