import { readQuestionLink } from '../../model/formats/questions/questionLink.ts';
import { copyText } from '../store/clipboard.ts';
import { notify } from '../store/notices.ts';
import { markExported, type UnsavedScreen } from '../store/work/unsavedScreens.ts';
import { downloadJson } from './downloadJson.ts';
import { saveQuestionFile } from './sharedQuestions.ts';
import { saveRunFile } from './sharedRuns.ts';
import type { Workspace } from '../store/session/session.ts';

/** Saves a run or a question as a file. A comparison or a test has no file, so its link is copied. */
export async function exportUnsaved(
  workspace: Workspace,
  { kind, version, file }: UnsavedScreen,
): Promise<void> {
  if (kind === 'run') {
    if (file === undefined) return saveRunFile(workspace);
    downloadJson(file, 'slotscope-run.json');
  } else if (kind === 'runs') {
    const read = readQuestionLink(version);
    if (!read.ok) return notify('fileBadQuestion', 'bad', { why: read.error.text });
    saveQuestionFile(read.value);
  } else {
    if (!(await copyText(`${location.origin}${location.pathname}#${version}`))) return;
    notify('secrets', 'bad');
  }
  markExported(version);
}
