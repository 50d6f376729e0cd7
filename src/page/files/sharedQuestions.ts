/** Exports and imports experiment definitions (`Question`) as links and files. */
import type { Question } from '../../model/formats/questions/Question.ts';
import { readQuestionFile, writeQuestionFile } from '../../model/formats/questions/questionFile.ts';
import { readQuestionLink, writeQuestionLink } from '../../model/formats/questions/questionLink.ts';
import { openDialog, setDialogLink } from '../store/layout.ts';
import { notify } from '../store/notices.ts';
import { manyRunsStore } from '../store/manyRuns/manyRunsStore.ts';
import { openQuestion } from '../store/manyRuns/manyRuns.ts';
import { markExported } from '../store/work/unsavedScreens.ts';
import { downloadJson } from './downloadJson.ts';
import type { Workspace } from '../store/session/session.ts';

/** Ends the link of an experiment that has not been started. Such a link only fills in the form. */
const DRAFT = '?draft';

/** Returns the URL fragment that reopens the form, or null if it is too long for a link. */
export function addressOfForm(question: Question, isStarted: boolean): string | null {
  const link = writeQuestionLink(question);
  return link === null || isStarted ? link : link + DRAFT;
}

/** Whether the form already holds this link's experiment, whose results must then be kept. */
function isInForm(address: string): boolean {
  const { question, experiment } = manyRunsStore.getState();
  if (question === null) return false;
  const isStarted = experiment?.many.question === question;
  return [false, isStarted].some((started) => addressOfForm(question, started) === address);
}

/**
 * @returns false if the link is corrupt or from a later version; the error is stored for display
 */
export function openQuestionLink(workspace: Workspace, address: string): boolean {
  if (isInForm(address)) {
    openDialog('runs');
    return true;
  }
  const read = readQuestionLink(address);
  if (read.ok) {
    openQuestion(workspace, read.value, !address.endsWith(DRAFT));
    setDialogLink('runs', address, read.value);
  } else workspace.session.setState({ linkError: read.error });
  return read.ok;
}

export function openQuestionText(workspace: Workspace, text: string): void {
  const read = readQuestionFile(text);
  if (read.ok) openQuestion(workspace, read.value);
  else notify('fileBadQuestion', 'bad', { why: read.error.text });
}

export function saveQuestionFile(question: Question): void {
  downloadJson(writeQuestionFile(question), 'slotscope-question.json');
  markExported(writeQuestionLink(question) ?? '');
}

/** Returns the URL of an experiment, or null if its definition is too long for a link. */
export function linkOfQuestion(question: Question): string | null {
  const link = writeQuestionLink(question);
  return link && `${location.origin}${location.pathname}#${link}`;
}
