/** Lesson files and lesson links of releases since 52e80f5d still open. */
import { expect, test } from 'vitest';
import { LESSONS } from '../../src/content/lessons/courses.ts';
import { contentIdOf } from '../../src/model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../src/model/formats/lessons/Lesson.ts';
import { withoutEngine11Rules } from '../../src/model/formats/lessons/engine11Rules.ts';
import { readLesson } from '../../src/model/formats/lessons/readLesson.ts';
import { setupsOf } from '../../src/model/formats/lessons/setupOf.ts';
import { numberOfStep, indexOfStep } from '../../src/content/lessons/stepNumbers.ts';
import {
  readLessonAddress,
  type LessonAddress,
} from '../../src/page/store/lesson/lessonAddress.ts';
import { parseWithStandardMetrics, withStandardNames } from '../support/withStandardNames.ts';
import { lessonIn } from '../support/documentedChallenges.ts';
import { LessonBench } from '../support/LessonBench.ts';
import { readKept } from './keptRuns.ts';

const FILES = JSON.parse(readKept('52e80f5d/lessons.json')) as readonly { readonly name: string }[];
/** The first and last step of every lesson, and addresses with options, as that release read them. */
const ADDRESSES = JSON.parse(readKept('52e80f5d/lessonAddresses.json')) as readonly {
  readonly address: string;
  readonly read: LessonAddress;
}[];

/** Undoes the step to format 4, which renames two metrics and has tests of its own. */
const asWritten = (text: string): Lesson => withoutEngine11Rules(lessonIn(text));

test.each(FILES)('a lesson file opens completely: $name', (lesson) => {
  const text = JSON.stringify(lesson);
  const renamed = withStandardNames(text);
  const migrated = parseWithStandardMetrics(renamed.replaceAll('"atRisk"', '"unreplicated"'));

  expect(asWritten(text)).toEqual({ script: [], ...migrated });
  expect(asWritten(JSON.stringify({ ...lesson, version: 2 }))).toEqual({
    script: [],
    version: 2,
    ...parseWithStandardMetrics(renamed),
  });
  for (const [, setup] of setupsOf(migrated)) expect(setup).not.toHaveProperty('settled');
});

test('`atRisk` keeps its meaning in a file without a version, and has the present one in version 2', () => {
  const stored = FILES.find(({ name }) => name === 'cut-off');
  const predictionOf = (more: object) =>
    asWritten(JSON.stringify({ ...stored, ...more })).steps[0]?.prediction;
  // The built-in lesson has been reworded since that release, so only its claims are compared.
  const options = LESSONS.find(({ name }) => name === 'cut-off')?.steps[0]?.prediction?.options;

  expect(predictionOf({})?.options.map(({ isTrue }) => isTrue)).toEqual(
    options?.map(({ isTrue }) => isTrue),
  );
  expect(predictionOf({ version: 2 })).toEqual(
    parseWithStandardMetrics(withStandardNames(JSON.stringify(stored))).steps[0]?.prediction,
  );
  expect(readLesson(JSON.stringify({ ...stored, version: 5 }))).toMatch(
    /^version must be 1, 2, 3 or 4/,
  );
});

test('a version 2 file with the field names of release 21bfdf26 plays to its end', async () => {
  const lesson = readLesson(readKept('21bfdf26/lesson.json'));
  if (typeof lesson === 'string') throw new Error(lesson);
  const played = new LessonBench();

  // The bench chooses the first answer, which is the wrong one.
  const end = await played.solve(lesson);

  expect(end).toMatchObject({ at: 1, predictions: { 0: 0 }, missed: [0] });
  expect(JSON.stringify(end.correctOptions)).toContain('"B discovers C"');
  expect(played.bench.get('branch.list', null)[0]?.inputs).toMatchObject(
    [1, 2].map((node) => ({ input: { node, argv: ['CLUSTER', 'MEET', '10.0.0.1', '7000'] } })),
  );
  // Release 21bfdf26 ended at this time. Without `strangers`, the nodes would have met at startup.
  expect(end.facts.summary.nowUs).toBe(4_096_692);
});

test.each(ADDRESSES)('a lesson address leads to its step: $address', ({ address, read }) => {
  const lesson = LESSONS.find(({ name }) => name === read.name);

  expect(readLessonAddress(address)).toEqual(read);
  expect(lesson && numberOfStep(lesson, indexOfStep(lesson, read.step))).toBe(read.step);
});

const STAGED_FILES: readonly { readonly contentId: string; readonly file: Lesson }[] = [
  '9998e34e/lessons',
  'effdfecd8/lessons',
  '2683ac6fd/lessons',
  '3fe07cd7a/lessons',
  '59d4e79bb/lessons',
  '59d4e79bb/meshLessons',
  'ae07a300e/lessons',
].flatMap((name) => JSON.parse(readKept(`${name}.json`)));

/** In a file, a plain string stands for the same text in both languages. */
function withPlainTexts(lesson: Lesson): object {
  return JSON.parse(JSON.stringify(lesson), (_, value) =>
    value?.en !== undefined && value.en === value.zh ? value.en : value,
  );
}

test.each(STAGED_FILES)(
  'released lesson file %# keeps its fields and its ID, and plays to its end: $file.name',
  async ({ contentId, file }) => {
    const lesson = lessonIn(JSON.stringify(file));

    const end = await new LessonBench({ simulatesOnce: true }).solve(lesson);

    expect(withPlainTexts(withoutEngine11Rules(lesson))).toMatchObject(withPlainTexts(file));
    expect(contentIdOf(lesson)).toBe(contentId);
    expect(end.at).toBe(file.steps.length - 1);
  },
);
