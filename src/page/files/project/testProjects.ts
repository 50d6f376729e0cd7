import type { GivenFile } from '../../../model/protocol/FileCheck.ts';
import { testFiles } from '../testedFiles.ts';
import { TEST_RULES } from './ProjectRules.ts';
import type { ProjectSource } from './ProjectSource.ts';
import { readOrNotify } from './readOrNotify.ts';
import type { Workspace } from '../../store/session/session.ts';

/** Opens Test with the files of folders or archives, and with the single files that came with them. */
export async function testProjects(
  workspace: Workspace,
  sources: readonly ProjectSource[],
  singleFiles: readonly GivenFile[] = [],
): Promise<void> {
  const given = [...singleFiles];
  for (const source of sources) {
    const project = await readOrNotify(source, TEST_RULES);
    if (project === null) return;
    for (const { path, text } of project.files)
      if (!path.endsWith('/')) given.push({ name: `${project.name}/${path}`, text, isFound: true });
  }
  await testFiles(workspace, given);
}
