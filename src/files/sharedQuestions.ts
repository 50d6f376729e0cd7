/** Exports and imports experiment definitions (`Question`) as links and files. */
import type { Question } from '../formats/questions/Question.ts';
import {
  readQuestionFile,
  readQuestionLink,
  writeQuestionFile,
  writeQuestionLink,
} from '../formats/questions/questionFile.ts';
import { notify } from '../store/notices.ts';
import { runStore } from '../store/run.ts';
import { openQuestion } from '../store/runs/manyRuns.ts';
import { download } from './download.ts';

/**
 * @returns false if the link is corrupt or from a later version; the error is stored for display
 */
export function openQuestionLink(address: string): boolean {
  const read = readQuestionLink(address);
  if (read.ok) openQuestion(read.value);
  else runStore.setState({ linkError: read.error });
  return read.ok;
}

export function openQuestionText(text: string): void {
  const read = readQuestionFile(text);
  if (read.ok) openQuestion(read.value);
  else notify('fileBadQuestion', 'bad', { why: read.error.text });
}

export function saveQuestionFile(question: Question): void {
  download(
    new Blob([writeQuestionFile(question)], { type: 'application/json' }),
    'slotscope-question.json',
  );
}

/** Returns the URL of an experiment, or null if its definition is too long for a link. */
export function linkOfQuestion(question: Question): string | null {
  const link = writeQuestionLink(question);
  return link && `${location.origin}${location.pathname}#${link}`;
}
