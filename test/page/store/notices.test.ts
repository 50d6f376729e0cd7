import { beforeEach, expect, test } from 'vitest';
import { DEFAULT_SETUP } from '../../../src/model/formats/setup/defaultSetup.ts';
import { openRun, switchBranch, togglePlaying } from '../../../src/page/store/actions.ts';
import { noticeStore, notify } from '../../../src/page/store/notices.ts';
import { selectNode } from '../../../src/page/store/selection.ts';
import { FakeHost } from '../../support/fakeHost.ts';
import { workspace } from '../../support/workspace.ts';
import { connectHost } from '../../../src/page/store/session/connectHost.ts';

beforeEach(async () => {
  const host = new FakeHost();
  const ready = connectHost(workspace, host);
  host.start();
  host.terminate();
  await ready;
  await openRun(workspace, DEFAULT_SETUP);
});

function activeCodes(): readonly string[] {
  return Object.values(noticeStore.getState().active).map(({ code }) => code);
}

test('a notice replaces the previous one on its topic, and other topics stay', () => {
  notify('copyFailed', 'bad');
  notify('branched');
  notify('copied');

  expect(activeCodes().toSorted()).toEqual(['branched', 'copied']);
});

test('a repeated message reuses its notice', () => {
  notify('whyNot_isRunning');
  const first = noticeStore.getState().latest?.id;
  notify('whyNot_isRunning');
  expect(noticeStore.getState().latest?.id).toBe(first);
  notify('whyNot_notPaused');
  expect(noticeStore.getState().latest?.id).not.toBe(first);
});

test('a notice about an unavailable action clears when the selection changes', () => {
  notify('whyNot_nothingSelected');
  notify('copied');
  selectNode(workspace.session, 3);

  expect(activeCodes()).toEqual(['copied']);
});

test('an error notice clears on the next action', async () => {
  notify('error.input.impossible', 'bad');
  togglePlaying(workspace.session);
  await Promise.resolve();
  await Promise.resolve();

  await expect.poll(activeCodes).toEqual([]);
});

test('the new-branch notice clears when another branch is chosen, not on the next action', async () => {
  notify('branched');
  selectNode(workspace.session, 2);
  expect(activeCodes()).toEqual(['branched']);
  switchBranch(workspace.session, 0);
  expect(activeCodes()).toEqual([]);
});

test('all notices clear with their run', async () => {
  for (const code of ['branched', 'linkTooLong', 'fileOther', 'copied', 'untilNone']) notify(code);
  expect(activeCodes()).toHaveLength(5);
  await openRun(workspace, DEFAULT_SETUP);

  expect(activeCodes()).toEqual([]);
});
