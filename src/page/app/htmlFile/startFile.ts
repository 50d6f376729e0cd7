/** Starts the page inside an HTML file. The page then uses neither the address nor the history. */
import type { HtmlFile } from '../../store/htmlFile.ts';
import { provideBackgroundHost } from '../../store/link/backgroundHost.ts';
import { settingsStore } from '../../store/settings.ts';
import { startPage } from '../startup/startPage.tsx';
import { explainLeftOutCode, explainLeftOutParts } from './leftOut.ts';
import { openFileContent } from './openFileContent.ts';
import type { WorkerPort } from '../../store/link/WorkerLink.ts';
import type { Workspace } from '../../store/session/session.ts';

export function startFile(
  workspace: Workspace,
  { language, content, workerUrl }: HtmlFile,
): Promise<void> {
  const makePort = (): WorkerPort => {
    const worker = new Worker(workerUrl);
    // The worker loads the engine when it receives its first message.
    worker.postMessage(null);
    return explainLeftOutCode(worker);
  };
  settingsStore.setState({ language });
  provideBackgroundHost(makePort);
  explainLeftOutParts();
  return startPage(workspace, makePort, false, () => openFileContent(workspace, content));
}
