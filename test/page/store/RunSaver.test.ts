import { expect, test } from 'vitest';
import type { SavedRun, RunStorage } from '../../../src/page/store/saved/SavedRun.ts';
import { RunSaver, UNNAMED_MAX } from '../../../src/page/store/saved/RunSaver.ts';

/**
 * A browser's storage, shared by several tabs. A run is represented by one letter per user action.
 */
function browser() {
  const kept = new Map<string, { run: SavedRun; text: string }>();
  const state = { isFull: false, clock: 0, persistenceRequests: 0 };
  const storage: RunStorage = {
    list: async () => [...kept.values()].map(({ run }) => run),
    textOf: async (key) => kept.get(key)?.text ?? null,
    requestPersistence: () => {
      state.persistenceRequests++;
    },
    async change({ put, text, remove = [] }) {
      if (state.isFull) throw new Error('full');
      for (const key of remove) kept.delete(key);
      if (put) kept.set(put.key, { run: put, text: text ?? kept.get(put.key)?.text ?? '' });
    },
  };
  const tab = () => {
    const saver = new RunSaver(storage);
    const keep = (line: string, actions: string, atUs = actions.length, name?: string) => {
      const text = JSON.stringify({ run: { s: {}, i: actions, t: atUs } });
      const facts = {
        scenario: actions,
        atUs,
        keptAtMs: state.clock++,
        miniature: null,
      };
      return saver.keep({ ...facts, line, text }, name);
    };
    return { keeper: saver, keep };
  };
  const runs = () => [...kept.values()].map(({ run }) => run);
  const listed = () =>
    runs().map(({ scenario, atUs, name }) => `${scenario}@${atUs} ${name}`.trim());
  return { state, tab, runs, told: listed, storage };
}

test('a continued run replaces its saved state, and another branch is saved separately', async () => {
  const { tab, told } = browser();
  const { keep } = tab();
  await keep('1/0', 'k');
  await keep('1/0', 'kr');
  await keep('1/0', 'kr', 9);
  await keep('1/1', 'kx');

  expect(told()).toEqual(['kr@9', 'kx@2']);
});

test('rewinding does not overwrite progress, and a reloaded page keeps the same entry', async () => {
  const { tab, told } = browser();
  await tab().keep('1/0', 'k', 9);
  const again = tab();
  await again.keep('1/0', 'k', 3);
  expect(told()).toEqual(['k@9']);

  await again.keep('1/0', 'kr', 10);
  expect(told()).toEqual(['kr@10']);
});

test('two tabs that diverge keep both runs', async () => {
  const { tab, told } = browser();
  const [one, other] = [tab(), tab()];
  await one.keep('1/0', 'k');
  await other.keep('1/0', 'k');
  await one.keep('1/0', 'ka');
  await other.keep('1/0', 'kb');

  expect(told()).toEqual(['ka@2', 'kb@2']);
});

test.each([
  ['continued', 'kr', ['k@1 Demo', 'kr@2']],
  ['undone and changed', 'x', ['k@1 Demo', 'x@2']],
  ['played', 'k', ['k@1 Demo']],
])('a named run stays as it is when the open run is %s', async (_, actions, expected) => {
  const { tab, told } = browser();
  const { keep } = tab();
  await keep('1/0', 'k', 1, 'Demo');
  await keep('1/0', actions, 2);

  expect(told()).toEqual(expected);
});

test('a run that another tab has named is not replaced', async () => {
  const { tab, told, runs } = browser();
  const { keep } = tab();
  await keep('1/0', 'k');
  await tab().keeper.rename(runs()[0]?.key ?? '', 'Demo');
  await keep('1/0', 'kr');
  await keep('1/0', 'krx');

  expect(told()).toEqual(['k@1 Demo', 'krx@3']);
});

test('naming the open run saves over the run of that name, and over no other', async () => {
  const { tab, told } = browser();
  const { keep } = tab();
  await keep('1/0', 'k', 1, 'First');
  await keep('1/0', 'kr', 2, 'Second');
  await keep('1/0', 'krx');
  await keep('1/0', 'krx', 3, 'First');

  expect(told()).toEqual(['kr@2 Second', 'krx@3 First']);
});

test('the oldest unnamed runs are evicted first', async () => {
  const { tab, told } = browser();
  const { keep } = tab();
  await keep('named', 'n', 1, 'Mine');
  for (let run = 0; run <= UNNAMED_MAX; run++) await keep(`${run}/0`, `r${run}`, 1);

  expect(told()).toHaveLength(UNNAMED_MAX + 1);
  expect(told().slice(0, 2)).toEqual(['n@1 Mine', 'r1@1']);
});

test('a deleted open run is not saved again until it changes, and can be restored', async () => {
  const { tab, told, runs, storage } = browser();
  const { keep, keeper } = tab();
  await keep('1/0', 'k');
  const [run] = runs() as [SavedRun];
  const text = await storage.textOf(run.key);
  const bringBack = await keeper.delete(run);
  await keep('1/0', 'k', 5);
  expect(told()).toEqual([]);

  await keep('1/0', 'kr');
  await bringBack();
  expect(told()).toEqual(['kr@2', 'k@1']);
  expect(await storage.textOf(run.key)).toBe(text);
});

test('full storage keeps the previous state, which is replaced once there is space', async () => {
  const { tab, told, state } = browser();
  const { keep } = tab();
  await keep('1/0', 'k');
  state.isFull = true;
  await expect(keep('1/0', 'kr')).rejects.toThrow('full');
  expect(told()).toEqual(['k@1']);

  state.isFull = false;
  await keep('1/0', 'krx');
  expect(told()).toEqual(['krx@3']);
});

test('persistent storage is requested when a run gets a name, and not before', async () => {
  const { state, tab, runs } = browser();
  const { keeper, keep } = tab();
  await keep('1/0', 'k');
  await keeper.rename(runs()[0]?.key ?? '', '');
  expect(state.persistenceRequests).toBe(0);

  await keeper.rename(runs()[0]?.key ?? '', 'listed run');
  await keep('2/0', 'x', 1, 'open run');
  expect(state.persistenceRequests).toBe(2);
});
