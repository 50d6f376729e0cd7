/** Checks the files that describe a deployment in a worker, and shows them in Test. */
import { ok } from '../../model/base/Result.ts';
import { knowsLanguage, stringsOf } from '../../text/i18n/translate.ts';
import type { FileCheck, GivenFile } from '../../model/protocol/FileCheck.ts';
import type { Answer } from '../../model/protocol/messages.ts';
import { openDialog } from '../store/layout.ts';
import { newBackgroundLink, NO_WORKER } from '../store/link/backgroundHost.ts';
import type { WorkerLink } from '../store/link/WorkerLink.ts';
import { endNotice, notify } from '../store/notices.ts';
import { settingsStore } from '../store/settings.ts';
import { addFoundFailures, prepareTable, tableOf } from '../store/test/table.ts';
import {
  publishTest,
  showTest,
  testStore,
  twinOf,
  type ImportedFiles,
  type Test,
} from '../store/test/test.ts';
import { listReplaced } from './fileNames.ts';
import { importTraffic } from './importedTraffic.ts';
import type { Workspace } from '../store/session/session.ts';

/** The files that are being checked, and their worker. */
let running: { readonly files: ImportedFiles; readonly link: WorkerLink | null } | null = null;

/** Tests new files in place of the earlier ones. Recorded commands go to the setup form instead. */
export async function testFiles(
  workspace: Workspace,
  given: readonly GivenFile[],
  accepted: readonly string[] = [],
): Promise<void> {
  const before = testStore.getState().ofFiles?.source?.files;
  const earlier =
    before?.given === given ? before.earlier : listReplaced(before?.given ?? [], given);
  const files: ImportedFiles = { given, earlier, accepted, language: '', check: null };
  let isShown = false;
  notify('reading');
  // The simulations of the previous test would slow down the first result.
  testStore.setState({ test: null });
  prepareTable();
  await checkFiles(files, (check) => {
    if (isShown) return;
    endNotice('action');
    if (check.ok && check.value.traffic !== null) return importTraffic(check.value.traffic);
    isShown = true;
    chooseDeployment(workspace, files, 0);
    openDialog('test');
  });
}

/** @param index the deployment's position among those of the files */
export function chooseDeployment(workspace: Workspace, files: ImportedFiles, index: number): void {
  const names = files.given.map(({ name, isFound }) => (isFound ? name.split('/')[0] : name));
  const test: Test = {
    name: [...new Set(names)].join(', '),
    source: { files, index },
    ...tableOf(null),
  };
  addFoundFailures(Object.assign(test, tableOf(twinOf(test)?.run ?? null)));
  showTest(workspace, test);
}

/** Checks the files again if their check was abandoned, or if its sentences are in another language. */
export function refreshCheck(files: ImportedFiles): void {
  if (files.language !== shownLanguage()) void checkFiles(files, () => {});
}

/** The page stays in English until the strings of another language have loaded. */
function shownLanguage(): string {
  const { language } = settingsStore.getState();
  return knowsLanguage(language) ? language : 'en';
}

async function checkFiles(
  files: ImportedFiles,
  onResult: (check: Answer<FileCheck>) => void,
): Promise<void> {
  if (running !== null) running.files.language = '';
  running?.link?.close();
  const language = shownLanguage();
  const isFirst = files.check === null;
  const take = (check: Answer<FileCheck>): void => {
    files.check = check;
    onResult(check);
    const { ofFiles } = testStore.getState();
    if (ofFiles?.source?.files === files) addFoundFailures(ofFiles);
    publishTest();
  };
  const link = newBackgroundLink(() => {}, { 'files.read': (read) => isFirst && take(ok(read)) });
  const own = (running = { files, link });
  files.language = language;
  const request = {
    files: files.given,
    accepted: files.accepted,
    language,
    strings: stringsOf(language),
  };
  const answer = (await link?.ask('files.check', request)) ?? NO_WORKER;
  link?.close();
  if (running !== own) return;
  running = null;
  take(answer);
}
