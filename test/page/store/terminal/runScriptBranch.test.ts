import { expect, onTestFinished, test } from 'vitest';
import { labSetup } from '../../../../src/model/formats/setup/labSetup.ts';
import { openRun } from '../../../../src/page/store/actions.ts';
import { noticeStore } from '../../../../src/page/store/notices.ts';
import { runScriptBranch } from '../../../../src/page/store/terminal/runScriptBranch.ts';
import { findView } from '../../../../src/page/store/terminal/terminals.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { Lab } from '../../../support/terminal/Lab.ts';
import { workspace } from '../../../support/workspace.ts';

test('a script plays in its terminal, which no notice covers', async () => {
  const lab = new Lab();
  lab.type('echo $((6 * 7))');
  const host = await QuickHost.connect();
  onTestFinished(() => host.terminate());
  await openRun(workspace, labSetup());
  const notices = noticeStore.getState();

  await runScriptBranch(workspace.session, { atUs: 0, inputs: lab.inputs, terminal: 1 });

  expect(noticeStore.getState()).toEqual(notices);
  await expect.poll(() => JSON.stringify(findView(workspace.session, 1)?.entries)).toContain('42');
});
