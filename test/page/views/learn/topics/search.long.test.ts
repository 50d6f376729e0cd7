/** Tests typical search queries against the built-in lessons and scenarios. */
import { expect, test } from 'vitest';
import { isBuiltInRun, builtInRuns } from '../../../../../src/page/app/scenarios/builtInRuns.ts';
import { english } from '../../../../../src/page/app/strings/words.ts';
import { addStrings } from '../../../../../src/text/i18n/translate.ts';
import { COURSES } from '../../../../../src/content/lessons/courses.ts';
import { REPLACED_SCENARIOS } from '../../../../../src/content/lessons/topics.ts';
import { FIRST_RUN } from '../../../../../src/content/scenarios/firstRun.ts';
import { BUILT_IN_SCENARIOS } from '../../../../../src/content/scenarios/builtInScenarios.ts';
import { TAUGHT_BY } from '../../../../../src/content/scenarios/taughtBy.ts';
import {
  findableLesson,
  findableRun,
} from '../../../../../src/page/views/learn/topics/findable.ts';
import { formatWhen } from '../../../../../src/page/views/dialogs/savedRuns/formatWhen.ts';
import { SearchIndex } from '../../../../../src/text/search/SearchIndex.ts';
import { workspace } from '../../../../support/workspace.ts';

addStrings('en', english);
const RUNS = builtInRuns(workspace);
const LESSONS = COURSES.flatMap((course) => course.lessons.map((lesson) => ({ lesson, course })));

const RUN_INDEX = new SearchIndex(RUNS, findableRun);
const LESSON_INDEX = new SearchIndex(LESSONS, (one) =>
  findableLesson(one.lesson, one.course, RUNS),
);

const runsFor = (query: string) => RUN_INDEX.filter(query).map(({ name }) => name);
const lessonsFor = (query: string) => LESSON_INDEX.filter(query).map(({ lesson }) => lesson.name);

test.each([
  ['lost writes', 'cut-off', 'minority'],
  ['why do I lose writes?', 'cut-off', 'minority'],
  ['写入丢失', 'cut-off', 'minority'],
  ['cut-off master loses writes', 'cut-off', 'minority'],
  ['appendfsync', 'log', 'powerAndFsync'],
  ['appendfs', 'log', 'powerAndFsync'],
  ['min-replicas-to-write', 'cut-off', 'askTheCopies'],
  ['quorum', 'quorum', 'quorum'],
])('"%s" has the lesson %s and the run %s among its first three', (query, lesson, run) => {
  expect(lessonsFor(query).slice(0, 3)).toContain(lesson);
  expect(runsFor(query).slice(0, 3)).toContain(run);
});

test('an error name matches runs that produced that error, not text that merely contains the word', () => {
  expect(lessonsFor('crossslot')).toContain('slots');
  expect(lessonsFor('MOVED')).toContain('slots');
  expect(runsFor('MOVED')).toContain('hotSlot');
  expect(runsFor('moved')).toContain('sourceDies');
  expect(runsFor('MOVED')).not.toContain('sourceDies');
});

test.each(Object.entries(TAUGHT_BY))(
  'the titles of its scenarios find the lesson %s',
  (lesson, names) => {
    const titles = RUNS.filter(({ name }) => names.includes(name)).map(({ title }) => title);

    expect(titles).toHaveLength(names.length);
    for (const title of titles) expect(lessonsFor(title)).toContain(lesson);
  },
);

test('a lesson is found by a word of its title', () => {
  expect(lessonsFor('ticket')).toEqual(['tickets']);
});

test.each(['A', '甲'])('a run that is named %s is found', (name) => {
  const index = new SearchIndex(['A', '甲'], (title) => ({ title, topic: '', text: '' }));

  expect(index.filter(name)).toEqual([name]);
});

test('the name of a file or a setting is one word', () => {
  expect(lessonsFor('redis.conf')).toEqual([]);
});

test('an unknown word matches nothing, and symbols are not treated as a pattern', () => {
  expect(runsFor('xylophone')).toEqual([]);
  expect(runsFor('(.*[')).toEqual([]);
});

test('every scenario that was not replaced is found by its title', () => {
  expect(RUNS.map(({ name }) => name).toSorted()).toEqual(
    ['lab', ...BUILT_IN_SCENARIOS.map(({ name }) => name)]
      .filter((name) => !REPLACED_SCENARIOS.includes(name))
      .toSorted(),
  );
  expect(RUNS.filter(({ name, title }) => !runsFor(title).includes(name))).toEqual([]);
  expect(RUNS.find(({ name }) => name === 'minority')?.preview?.outcome.lost).toBe(110);
  expect(RUNS.find(({ name }) => name === 'three')?.preview).toBeNull();
});

test.each([
  ['three', 42, 0, true],
  ['three', 7, 0, true],
  ['three', 42, 1, false],
  ['minority', 42, 2, true],
  ['minority', 42, 3, false],
  ['lesson-takeover', 42, 0, true],
  ['lesson-takeover', 42, 1, false],
  ['custom', 42, 0, false],
])('%s with seed %i and %i inputs need not be saved: %s', (scenario, seed, inputs, expected) => {
  expect(isBuiltInRun({ ...FIRST_RUN.setup, scenario, seed }, inputs)).toBe(expected);
});

test('a saved run is labelled with a natural name for its day', () => {
  const at = (day: number, hour: number): number => new Date(2026, 2, day, hour, 5).getTime();
  const format = (day: number, hour: number, language = 'en') =>
    formatWhen(at(day, hour), at(20, 0), language);

  expect([
    format(20, 0),
    format(19, 23),
    format(16, 9),
    format(2, 9),
    format(19, 9, 'zh-CN'),
  ]).toEqual(['today 00:05', 'yesterday 23:05', 'Monday 09:05', 'Mar 2, 2026', '昨天 09:05']);
});

test.each(['zone', 'availability zones', 'data center', '可用区'])(
  '"%s" finds the runs about sites',
  (query) => {
    expect(runsFor('sites')).not.toEqual([]);
    expect(runsFor(query)).toEqual(runsFor('sites'));
  },
);
