/** The experiments that the user has changed and run. The browser keeps their links for the gallery. */
import { isRecord } from '../../../model/base/isRecord.ts';
import { containsSecret } from '../../../model/formats/containsSecret.ts';
import type { Question } from '../../../model/formats/questions/Question.ts';
import {
  readQuestionLink,
  writeQuestionLink,
} from '../../../model/formats/questions/questionLink.ts';
import { work } from '../work/work.ts';

export interface OwnExperiment {
  readonly id: string;
  readonly question: Question;
  readonly savedAtMs: number;
}

const PREFIX = 'experiment.';

/** The latest is first. */
export function listOwnExperiments(): readonly OwnExperiment[] {
  const keys = work.keys().filter((key) => key.startsWith(PREFIX));
  const all = keys.flatMap((key) => {
    const stored = work.read(key);
    const { link, savedAtMs } = isRecord(stored) ? stored : {};
    const read = readQuestionLink(typeof link === 'string' ? link : '');
    const id = key.slice(PREFIX.length);
    return read.ok ? { id, question: read.value, savedAtMs: Number(savedAtMs) || 0 } : [];
  });
  return all.toSorted((a, b) => b.savedAtMs - a.savedAtMs);
}

/** Returns the ID under which a question is kept, so that its next change replaces it. */
export function findOwnExperiment(question: Question): string | undefined {
  const link = writeQuestionLink(question);
  return listOwnExperiments().find((one) => writeQuestionLink(one.question) === link)?.id;
}

/** A question with a password is not kept, because a file of the user's work would contain it. */
export function keepOwnExperiment(id: string, question: Question): void {
  const link = containsSecret(question) ? null : writeQuestionLink(question);
  if (link !== null) work.write(PREFIX + id, { link, savedAtMs: Date.now() });
}

export function removeOwnExperiment(id: string): void {
  work.remove(new RegExp(`^${RegExp.escape(PREFIX + id)}$`));
}
