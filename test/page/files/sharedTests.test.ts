import { expect, test } from 'vitest';
import { must } from '../../../src/model/base/assert.ts';
import { linkOfTest, openTestLink } from '../../../src/page/files/sharedTests.ts';
import { readPairLink } from '../../../src/model/formats/runs/pairLink.ts';
import { readSettings } from '../../../src/model/formats/settings/readSettings.ts';
import { DEFAULT_SETUP } from '../../../src/model/formats/setup/defaultSetup.ts';
import { expandSetup } from '../../../src/model/formats/setup/expandSetup.ts';
import { tableOf, trySetting } from '../../../src/page/store/test/table.ts';
import { testStore, type Test } from '../../../src/page/store/test/test.ts';
import { workspace } from '../../support/workspace.ts';

async function sharedTest(): Promise<{ shared: Test; link: string }> {
  const { setup } = readSettings(expandSetup(DEFAULT_SETUP), 'masterauth Hunter2Secret');
  const shared: Test = {
    name: 'compose.yml',
    ...tableOf({ setup, inputs: [], atUs: 0, isBroken: true }),
  };
  shared.failures = shared.failures.slice(0, 2);
  await trySetting(workspace, shared, 'cluster-node-timeout 5000');
  return { shared, link: must(linkOfTest(shared), 'the test has a link') };
}

test('a link reopens the failures, both columns and the errors, without the password', async () => {
  const { link } = await sharedTest();

  // Punctuation makes it another link than the one that this tab has written.
  expect(openTestLink(workspace, `${link})`)).toBe(true);
  expect(testStore.getState().test).toMatchObject({
    name: 'compose.yml',
    failures: [{ id: 'kill' }, { id: 'hang' }],
    columns: [
      { run: { isBroken: true, setup: { config: { masterauth: 'placeholder-1' } } } },
      {
        label: 'cluster-node-timeout 5000',
        run: { setup: { config: { 'cluster-node-timeout': '5000' } } },
      },
    ],
  });
  expect(JSON.stringify(readPairLink(link.slice(link.indexOf('.vs1') + 1)))).not.toContain(
    'Hunter2',
  );
});

test('a link of this tab returns to the same test, and a truncated one is refused', async () => {
  const { shared, link } = await sharedTest();

  expect(openTestLink(workspace, link)).toBe(true);
  expect(testStore.getState().test).toBe(shared);
  expect(openTestLink(workspace, link.slice(0, -20))).toBe(false);
  expect(workspace.session.state.linkError?.code).toBe('linkDamaged');
});
