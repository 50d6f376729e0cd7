import { HOME_DIRECTORY } from '../../../model/protocol/terminal/TerminalView.ts';
import { openDialog } from '../../store/layout.ts';
import { notify } from '../../store/notices.ts';
import { findView } from '../../store/terminal/terminals.ts';
import { sourceOfFiles } from './ProjectSource.ts';
import { testProjects } from './testProjects.ts';
import type { Workspace } from '../../store/session/session.ts';

const YAML = /\.ya?ml$/;

/** Opens Test with the files in a terminal's directory, or in the home directory if only that has a YAML file. */
export async function testLabFiles(workspace: Workspace, terminal: number): Promise<void> {
  const { machine = 0, directory = HOME_DIRECTORY } = findView(workspace.session, terminal) ?? {};
  const listed = await workspace.ask('terminal.files', { machine });
  const texts = listed.ok ? listed.value.filter(({ isText }) => isText) : [];
  const pathsIn = (folder: string): readonly string[] =>
    texts.map(({ path }) => path).filter((path) => path.startsWith(`${folder}/`));
  const folder = [directory, HOME_DIRECTORY].find((one) =>
    pathsIn(one).some((path) => YAML.test(path)),
  );
  if (folder === undefined) {
    openDialog('test');
    return notify('fileProject_noYaml');
  }
  const files = pathsIn(folder).map(async (path) => {
    const read = await workspace.ask('terminal.readFile', { path, machine });
    const name = path.slice(folder.lastIndexOf('/') + 1);
    return [name, new File([(read.ok && read.value) || ''], name)] as const;
  });
  await testProjects(workspace, [sourceOfFiles(await Promise.all(files))]);
}
