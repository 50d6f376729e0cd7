/** The actions on a project's files. Their code is fetched on demand, because few labs have a project. */
import type { CloneTarget } from '../../../files/project/importProject.ts';
import { notify } from '../../../store/notices.ts';
import type { Workspace } from '../../../store/session/session.ts';

export function addProjectFolder(workspace: Workspace, target?: CloneTarget): void {
  import('../../../files/project/importProject.ts').then(
    ({ chooseProjectFolder }) => chooseProjectFolder(workspace, target),
    notifyNotLoaded,
  );
}

export function addProjectArchive(workspace: Workspace, target?: CloneTarget): void {
  import('../../../files/project/importProject.ts').then(
    ({ chooseProjectArchive }) => chooseProjectArchive(workspace, target),
    notifyNotLoaded,
  );
}

export function openFilesInTest(workspace: Workspace, terminal: number): void {
  import('../../../files/project/testLabFiles.ts').then(
    ({ testLabFiles }) => testLabFiles(workspace, terminal),
    notifyNotLoaded,
  );
}

function notifyNotLoaded(): void {
  notify('notLoaded', 'bad');
}
