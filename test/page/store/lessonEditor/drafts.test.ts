import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  deleteDraft,
  isStored,
  listDrafts,
  restoreDraft,
  saveDraft,
} from '../../../../src/page/store/lessonEditor/drafts.ts';
import { mergeWork } from '../../../../src/page/store/work/mergeWork.ts';
import { work } from '../../../../src/page/store/work/work.ts';
import { stubLocalStorage } from '../../../support/stubLocalStorage.ts';

let isFull = false;

beforeEach(() => {
  const items = new Map<string, string>();
  isFull = false;
  stubLocalStorage({
    get length() {
      return items.size;
    },
    key: (at: number) => [...items.keys()][at] ?? null,
    getItem: (key: string) => items.get(key) ?? null,
    removeItem: (key: string) => items.delete(key),
    setItem(key: string, text: string) {
      if (isFull) throw new Error('The storage is full.');
      items.set(key, text);
    },
  });
});
afterEach(() => void vi.unstubAllGlobals());

const texts = (): readonly string[] =>
  listDrafts()
    .map(({ text }) => text)
    .toSorted();

test('an edit replaces its draft, and a new draft replaces none', () => {
  saveDraft(saveDraft(null, 'a'), 'b');
  saveDraft(null, 'c');
  expect(texts()).toEqual(['b', 'c']);
});

test('two tabs that edit one draft keep both versions', () => {
  const shared = saveDraft(null, 'a');
  saveDraft(shared, 'first tab');
  saveDraft(shared, 'second tab');
  expect(texts()).toEqual(['first tab', 'second tab']);
  expect(mergeWork(`lessonDraft.${shared.id}`, ['x'], ['y'])).toEqual(['y', 'x']);
});

test('a deleted draft can be restored', () => {
  const draft = saveDraft(null, 'a');
  deleteDraft(draft);
  expect(texts()).toEqual([]);
  restoreDraft(draft);
  expect(listDrafts()).toEqual([draft]);
});

test('a draft that the browser refuses is listed, but does not count as stored', () => {
  isFull = true;
  const draft = saveDraft(null, 'a');
  expect([texts(), isStored(draft)]).toEqual([['a'], false]);
  isFull = false;
  work.flush();
  expect(isStored(draft)).toBe(true);
});
