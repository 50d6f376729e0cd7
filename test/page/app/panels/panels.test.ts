import { afterEach, expect, test, vi } from 'vitest';
import { CENTRE_PANELS, PANELS } from '../../../../src/page/app/panels/panels.ts';
import { layoutStore } from '../../../../src/page/store/layout.ts';
import { english } from '../../../../src/page/app/strings/words.ts';
import { keyPrefixForFile } from '../../../../src/text/i18n/keyPrefixForFile.ts';
import { openConsole } from '../../../../src/page/store/console/openConsole.ts';
import { showLoss } from '../../../../src/page/store/showLoss.ts';
import { listFiles } from '../../../support/tidy/SourceFile.ts';
import { workspace } from '../../../support/workspace.ts';

const names = PANELS.map((panel): string => panel.name);

afterEach(() => {
  layoutStore.setState(layoutStore.getInitialState(), true);
  vi.unstubAllGlobals();
});

// The saved view name `stage` is from an earlier version. Like any unknown name, it opens the first
// panel.
test('a selected view saved by an earlier version maps to a current panel', () => {
  expect(CENTRE_PANELS[0]?.panel.name).toBe('overview');
  const kept = ['slots', 'replication', 'gossip', 'clients'];
  expect(CENTRE_PANELS.map(({ panel }) => panel.name)).toEqual(expect.arrayContaining(kept));
});

test('a panel is named after the prefix of its strings, and its tab label comes from them', () => {
  const folders = listFiles(['src/page/views'])
    .filter((path) => path.endsWith('/panel.tsx'))
    .map(keyPrefixForFile);

  expect(names.toSorted()).toEqual(folders.toSorted());
  expect(PANELS.map(({ tab }) => tab)).toEqual(PANELS.map(({ name }) => english[name].tab));
});

test('no two panels share a name or a key', () => {
  const keys = CENTRE_PANELS.map((one) => one.key);
  expect(new Set(names).size).toBe(names.length);
  expect(new Set(keys).size).toBe(keys.length);
});

test('the panels that the store opens exist', () => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  openConsole(workspace.session, 0);
  expect(names).toContain(layoutStore.getState().sheetTab);
  showLoss(workspace.session);
  expect(names).toContain(layoutStore.getState().centreTab);
});
