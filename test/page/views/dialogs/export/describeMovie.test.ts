import { beforeAll, expect, test } from 'vitest';
import {
  describeMovie,
  type MovieChoices,
} from '../../../../../src/page/views/dialogs/export/describeMovie.ts';
import { currentWords } from '../../../../../src/page/views/shared/language/useT.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { motion, rest } from '../../../../support/scenes.ts';

beforeAll(startWords);

function describeLesson(readingMs: number, choices: Partial<MovieChoices>, wayMs = 12_000) {
  const all = { lengthS: null, shape: 'wide', format: 'mp4', ...choices } as const;
  return describeMovie([rest(readingMs), motion(wayMs), rest(2_000)], true, all, currentWords());
}

test('the dialog states the size and the length that the author has chosen', () => {
  expect(describeLesson(5_000, {}).text).toBe('1280×720 · 19.0 s');
  expect(describeLesson(5_000, { lengthS: 15, shape: 'square' })).toEqual({
    text: '1080×1080 · 15.0 s',
    durationsMs: [5_000, 8_000, 2_000],
  });
});

test('a lesson that does not fit is refused with the shortest length that does', () => {
  expect(describeLesson(37_100, { lengthS: 15 })).toEqual({
    text: 'The video needs at least 41 s to keep its captions readable. Choose 60 s.',
    durationsMs: null,
  });
  expect(describeLesson(57_100, { lengthS: 60 }).text).toMatch(/61 s.*the natural length\.$/);
});

test('the limit of a format applies to the chosen length, and not to the natural one', () => {
  expect(describeLesson(5_000, { format: 'gif' }, 200_000).durationsMs).toBeNull();
  expect(describeLesson(5_000, { format: 'gif', lengthS: 30 }, 200_000).text).toBe(
    '960×540 · 30.0 s',
  );
});
