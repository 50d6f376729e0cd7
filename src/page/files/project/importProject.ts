/** Adds a folder or an archive from the user's computer to the open lab. */
import { HOME_DIRECTORY } from '../../../model/protocol/terminal/TerminalView.ts';
import { openWorkbench } from '../../store/terminal/openWorkbench.ts';
import { sendProject } from '../../store/terminal/terminalActions.ts';
import { findView, listTerminals } from '../../store/terminal/terminals.ts';
import { chooseFiles, chooseFolder } from '../chooseFiles.ts';
import { LAB_RULES } from './ProjectRules.ts';
import { sourceOfArchive, sourceOfFiles, type ProjectSource } from './ProjectSource.ts';
import { readOrNotify } from './readOrNotify.ts';
import type { Workspace } from '../../store/session/session.ts';

/** The place for a project that `git clone` has asked for. */
export interface CloneTarget {
  readonly terminal: number;
  readonly path: string;
}

export function chooseProjectFolder(workspace: Workspace, target?: CloneTarget): void {
  chooseFolder((files) => void importProject(workspace, sourceOfFiles(files), target));
}

export function chooseProjectArchive(workspace: Workspace, target?: CloneTarget): void {
  chooseFiles(
    '.zip,.tar,.gz,.tgz',
    ([file]) => void (file && importProject(workspace, sourceOfArchive(file), target)),
  );
}

export async function importProject(
  workspace: Workspace,
  source: ProjectSource,
  target?: CloneTarget,
): Promise<void> {
  const { session } = workspace;
  const project = await readOrNotify(source, LAB_RULES);
  if (project === null || session.state.isClosed) return;
  const { name, files, skipped } = project;
  const { terminal, path: folder } = target ?? findTarget(workspace, name);
  openWorkbench(workspace.session);
  await sendProject(workspace.session, {
    type: 'terminal.addProject',
    terminal,
    folder,
    files,
    skipped,
  });
}

/** A download is named after its repository and its branch, such as `demo-main` for a clone of `demo`. */
function findTarget(workspace: Workspace, name: string): CloneTarget {
  const [terminal = 1] = listTerminals(workspace.session);
  const last = findView(workspace.session, terminal)
    ?.entries.flatMap((entry) => (entry.kind === 'hint' ? entry.hint : []))
    .findLast(({ code }) => code === 'cloneProject' || code === 'projectAdded');
  const isCloned = last?.code === 'cloneProject' && `${name}-`.startsWith(`${last.name}-`);
  return { terminal, path: isCloned ? last.path : `${HOME_DIRECTORY}/${name}` };
}
