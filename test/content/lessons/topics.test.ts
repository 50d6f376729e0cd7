import { expect, test } from 'vitest';
import { readAddress } from '../../../src/page/app/navigation/Screen.ts';
import type { Lesson } from '../../../src/model/formats/lessons/Lesson.ts';
import { CHAPTERS } from '../../../src/content/guide/chapters.ts';
import { COURSES, EXERCISES, lessonAfter } from '../../../src/content/lessons/courses.ts';
import { estimateDemoMinutes } from '../../../src/content/lessons/estimateMinutes.ts';
import { REPLACED_SCENARIOS, TOPICS } from '../../../src/content/lessons/topics.ts';
import { BUILT_IN_SCENARIOS } from '../../../src/content/scenarios/builtInScenarios.ts';
import { SANDBOXES } from '../../../src/content/scenarios/scenarios.ts';
import { readLessonAddress } from '../../../src/page/store/lesson/lessonAddress.ts';
import { findNextExercise } from '../../../src/page/views/learn/topics/openExercise.ts';
import { readGuideLinks } from '../../../tools/vite/guideLinks.mjs';
import { listFiles, readText } from '../../support/tidy/SourceFile.ts';

const PATH = EXERCISES.map(({ name }) => name);
const LANGUAGES = ['en', 'zh'] as const;

test('the topics are the chapters of the guide, in its order', () => {
  const listed = [...readText('guide/en/README.md').matchAll(/^\d\. .*?\((.+?)\.md\)/gm)];

  expect(TOPICS.map(({ name }) => name)).toEqual(Object.keys(CHAPTERS));
  expect(TOPICS.map(({ name }) => name)).toEqual(listed.map(([, name]) => name));
});

test('every lesson, lab and challenge in src/content/lessons is on the path exactly once', async () => {
  const files = listFiles(['src/content/lessons']).filter((path) =>
    readText(path).includes(': Lesson = '),
  );
  const modules: object[] = await Promise.all(files.map((path) => import(`../../../${path}`)));
  const defined = modules
    .flatMap((module): Lesson[] => Object.values(module))
    .filter(({ steps }) => steps !== undefined);

  expect(PATH.toSorted()).toEqual(defined.map(({ name }) => name).toSorted());
});

test('every scenario is in exactly one topic or in the New menu, unless it was replaced', () => {
  const placed = [
    ...TOPICS.flatMap(({ scenarios }) => scenarios),
    ...SANDBOXES.map(({ scenario }) => scenario),
    ...REPLACED_SCENARIOS,
  ];

  expect(placed.toSorted()).toEqual(BUILT_IN_SCENARIOS.map(({ name }) => name).toSorted());
});

test.each(LANGUAGES)('every common question of guide/%s is in exactly one topic', (language) => {
  const placed = TOPICS.flatMap(({ questions }) => questions).map((one) => `answers/${one}.html`);

  expect(placed.toSorted()).toEqual(Object.keys(readGuideLinks(language).questions).toSorted());
});

test.each(LANGUAGES)('Learn lists every runbook of guide/%s', (language) => {
  const pages = listFiles([`guide/${language}`]).flatMap(
    (path) => /runbook-[\w-]+/.exec(path) ?? [],
  );

  expect(Object.keys(readGuideLinks(language).runbooks).toSorted()).toEqual(
    pages.map((page) => `${page}.html`).toSorted(),
  );
});

test.each(TOPICS)(
  '$name has lessons first, a 10-minute demo and links from its chapter',
  (topic) => {
    const isPractice = topic.lessons.map(({ challenge }) => challenge !== undefined);

    expect(isPractice).toEqual(isPractice.toSorted((a, b) => Number(a) - Number(b)));
    expect(estimateDemoMinutes(topic.demo)).toBe(10);
    expect(readText(`guide/en/${topic.name}.md`)).toContain(`index.html#learn/${topic.name})`);
    expect(readText(`guide/zh/${topic.name}.md`)).toContain(`#learn/${topic.name}?lang=zh)`);
  },
);

test('the address of a page of Learn is never the address of a lesson', () => {
  const links = COURSES.flatMap(({ name }) => [`learn/${name}`, `learn%2F${name}?lang=zh`]);

  for (const link of links) {
    expect(readLessonAddress(link)).toBeNull();
    expect(readAddress(link).overlay?.kind).toBe('learn');
  }
  // A lecturer's lesson may be named "learn".
  for (const link of ['learn', 'learn/2', 'learn/2?lang=zh'])
    expect(readAddress(link).content).toMatchObject({ kind: 'lesson', id: 'learn' });
});

test('Continue and Next follow the same path, and Continue prefers an unfinished exercise', () => {
  for (const at of PATH.keys()) {
    expect(findNextExercise({ done: PATH.slice(0, at + 1), begun: null })?.name).toBe(PATH[at + 1]);
    expect(lessonAfter(EXERCISES[at]!)?.lesson.name).toBe(PATH[at + 1]);
  }
  expect(findNextExercise({ done: [], begun: { name: 'ranks', step: 2 } })?.name).toBe('ranks');
});
