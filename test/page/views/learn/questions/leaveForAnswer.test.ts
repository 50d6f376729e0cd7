import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Experiment } from '../../../../../src/analysis/runs/experiments/Experiment.ts';
import { DEFAULT_SETUP } from '../../../../../src/model/formats/setup/defaultSetup.ts';
import { openRun } from '../../../../../src/page/store/actions.ts';
import { openLearn } from '../../../../../src/page/store/learn.ts';
import { lessonStore } from '../../../../../src/page/store/lesson/lesson.ts';
import { manyRunsStore } from '../../../../../src/page/store/manyRuns/manyRunsStore.ts';
import {
  forgetReturnPoint,
  leaveForAnswer,
  readReturnPoint,
} from '../../../../../src/page/views/learn/questions/leaveForAnswer.ts';
import { QuickHost } from '../../../../support/quickHost.ts';
import { workspace } from '../../../../support/workspace.ts';

const POINT = { query: 'slots', scrollTop: 300 };
const TOP = { query: '', scrollTop: 0 };

const items = new Map<string, string>();
const storage: Storage = {
  get length() {
    return items.size;
  },
  key: (at) => [...items.keys()][at] ?? null,
  getItem: (key) => items.get(key) ?? null,
  setItem: (key, value) => void items.set(key, value),
  removeItem: (key) => void items.delete(key),
  clear: () => items.clear(),
};

let host: QuickHost;

beforeEach(async () => {
  items.clear();
  vi.stubGlobal('sessionStorage', storage);
  host = await QuickHost.connect();
  await openRun(workspace, DEFAULT_SETUP);
  openLearn('questions-cluster');
});

afterEach(() => {
  host.terminate();
  vi.unstubAllGlobals();
  manyRunsStore.setState({ experiment: null });
  lessonStore.set(workspace, { isComing: false });
});

test('the query and the position are kept for the return to the same filter', () => {
  expect(leaveForAnswer(workspace, POINT)).toBe(true);
  expect(readReturnPoint()).toEqual(POINT);

  openLearn('questions');
  expect(readReturnPoint()).toEqual(TOP);

  openLearn('questions-cluster');
  forgetReturnPoint();
  expect(readReturnPoint()).toEqual(TOP);
});

test.each([
  ['the browser does not store the run', () => vi.stubGlobal('sessionStorage', undefined)],
  ['an exercise is open', () => lessonStore.set(workspace, { isComing: true })],
  ['an experiment has results', () => manyRunsStore.setState({ experiment: {} as Experiment })],
])('an answer needs a tab of its own if %s', (_, arrange) => {
  arrange();

  expect(leaveForAnswer(workspace, POINT)).toBe(false);
  expect(readReturnPoint()).toEqual(TOP);
});
