/** Opens runs and lessons from JSON files. */
import { chooseFiles } from './chooseFiles.ts';
import { isLessonText, isQuestionText, readJsonFile } from '../../model/formats/jsonFile.ts';
import { RUN_FILE_CHARS_MAX } from '../../model/protocol/limits.ts';
import { notify } from '../store/notices.ts';
import { hasInvalidUtf8 } from '../../model/base/utf8.ts';
import { openRunFile } from './sharedRuns.ts';
import type { Workspace } from '../store/session/session.ts';

/** A string cannot match, because it has no unescaped quotes. */
const WORK_FILE = /"slotscopeWork"\s*:/;

/** Opens a JSON file that contains the user's work, an experiment, a lesson or a saved run. */
export async function openJson(workspace: Workspace, file: File): Promise<void> {
  const text = file.size <= RUN_FILE_CHARS_MAX ? await readJsonFile(file) : '';
  if (WORK_FILE.test(text)) (await import('./workFile.ts')).openWorkText(text);
  else if (isQuestionText(text)) {
    const { openQuestionText } = await import('./sharedQuestions.ts');
    openQuestionText(workspace, text);
  } else if (!(await openLessonFile(workspace, file))) await openRunFile(workspace, file);
}

/** Opens a file picker for a run or lesson. */
export function chooseRunFile(workspace: Workspace): void {
  chooseFiles('.json,application/json', ([file]) => file && void openJson(workspace, file));
}

/** Size limit for lesson files. No lesson is this large, but a run file may be. */
export const LESSON_BYTES_MAX = 1_000_000;

/** @returns false if the file is not a lesson */
async function openLessonFile(workspace: Workspace, file: File): Promise<boolean> {
  const text = file.size > LESSON_BYTES_MAX ? '' : await readJsonFile(file);
  if (!isLessonText(text)) return false;
  if (hasInvalidUtf8(text)) {
    notify('lessonBad', 'bad', { why: 'its text is not UTF-8; save it as UTF-8' });
    return true;
  }
  const { openLessonText } = await import('./openLessonText.ts');
  await openLessonText(workspace, text);
  return true;
}
