import { expect, test } from 'vitest';
import { againCaption } from '../../../../src/content/lessons/editing/againCaption.ts';
import { editCaption } from '../../../../src/content/lessons/editing/editText.ts';
import type { LocalizedText } from '../../../../src/model/protocol/LocalizedText.ts';
import { recordedLesson } from '../../../support/recordedLesson.ts';

function rewrite(text: LocalizedText): LocalizedText | undefined {
  const outline = { lesson: { ...recordedLesson(), steps: [{ text }] }, timings: [], at: 0 };
  return editCaption(outline, 'en', 'Mine').lesson.steps[0]?.text;
}

test('the proposed caption has both languages until the author rewrites it', () => {
  const proposed = againCaption('Valkey 9.1');

  expect(proposed.zh).toBe('改用 Valkey 9.1，再来一遍。');
  expect(rewrite(proposed)).toEqual({ en: 'Mine', zh: 'Mine' });
  expect(rewrite({ ...proposed, zh: '我的' })).toEqual({ en: 'Mine', zh: '我的' });
});
