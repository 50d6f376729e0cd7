import { expect, test } from 'vitest';
import { EXERCISES } from '../../../../../src/content/lessons/courses.ts';
import { readLearnPage } from '../../../../../src/page/store/learn.ts';
import type { T } from '../../../../../src/page/views/shared/language/useT.ts';
import {
  exercisesOfTab,
  findPage,
  LEARN_TABS,
  listPages,
} from '../../../../../src/page/views/learn/topics/listPages.ts';

const t = ((key: string) => key) as T;
const PAGES = listPages([], t, 'en');

test('each page has an address of its own, and each tab has a page', () => {
  const names = PAGES.map(({ name }) => name);

  expect(names.map((name) => readLearnPage(`learn/${name}`))).toEqual([...new Set(names)]);
  expect([...new Set(PAGES.map(({ tab }) => tab))]).toEqual(LEARN_TABS);
});

test.each([
  ['questions', 'questions'],
  ['questions-sentinel', 'questions'],
  ['sentinel', 'lessons'],
  ['myths', 'lessons'],
  ['runbooks', 'practice'],
  ['errors', 'practice'],
  ['lecturers', 'lecturers'],
])('#learn/%s is under the tab %s', (name, tab) => {
  expect(findPage(PAGES, name)).toMatchObject({ name, tab });
});

test("#learn/start opens a lecturer's course, or else the first topic", () => {
  expect(findPage(PAGES, 'start')?.name).toBe('one-server');
  expect(findPage(listPages([{ home: 'own' }], t, 'en'), 'start')?.name).toBe('own');
});

test('the tabs count each exercise once', () => {
  const counted = LEARN_TABS.flatMap(exercisesOfTab).map(({ name }) => name);

  expect(counted.toSorted()).toEqual(EXERCISES.map(({ name }) => name).toSorted());
});
