/** Runs before every test file: it gets a new workspace, and the page's own stores are reset. */
import type { StoreApi } from 'zustand/vanilla';
import { hangStore } from '../../src/page/store/application/blockedPrograms.ts';
import { compareStore } from '../../src/page/store/compare/compare.ts';
import { classStore } from '../../src/page/store/homework/classResults.ts';
import { assignmentFormStore } from '../../src/page/store/homework/openHomework.ts';
import { layoutStore } from '../../src/page/store/layout.ts';
import { manyRunsStore } from '../../src/page/store/manyRuns/manyRunsStore.ts';
import { noticeStore } from '../../src/page/store/notices.ts';
import { settingsStore } from '../../src/page/store/settings.ts';
import { fileDraftStore } from '../../src/page/store/terminal/fileDrafts.ts';
import { testStore } from '../../src/page/store/test/test.ts';
import { unsavedScreensStore } from '../../src/page/store/work/unsavedScreens.ts';
import { workStatusStore } from '../../src/page/store/work/workStatus.ts';
import { replaceWorkspace } from './workspace.ts';

const PAGE_STORES: readonly StoreApi<unknown>[] = [
  assignmentFormStore,
  classStore,
  compareStore,
  fileDraftStore,
  hangStore,
  layoutStore,
  manyRunsStore,
  noticeStore,
  settingsStore,
  testStore,
  unsavedScreensStore,
  workStatusStore,
];

replaceWorkspace();
for (const store of PAGE_STORES) store.setState(store.getInitialState(), true);
