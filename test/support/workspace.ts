/** The workspace of the running test file, which `freshPage.ts` replaces before each file. */
import { Workspace } from '../../src/page/store/session/session.ts';

export let workspace = new Workspace();

export function replaceWorkspace(): void {
  workspace.dispose();
  workspace = new Workspace();
}
