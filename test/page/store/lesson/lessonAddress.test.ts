import { expect, test } from 'vitest';
import { TAKEOVER } from '../../../../src/content/lessons/failover/takeover.ts';
import {
  readLessonAddress,
  writeLessonAddress,
} from '../../../../src/page/store/lesson/lessonAddress.ts';

test.each([
  ['takeover', { name: 'takeover', step: 0, seed: null, language: null }],
  ['takeover/5', { name: 'takeover', step: 4, seed: null, language: null }],
  ['takeover/2000', { name: 'takeover', step: 1999, seed: null, language: null }],
  ['how-many/2?seed=7&lang=zh', { name: 'how-many', step: 1, seed: 7, language: 'zh-CN' }],
  ['takeover?seed=each&lang=en-GB', { name: 'takeover', step: 0, seed: 'each', language: 'en' }],
  ['takeover?seed=-1', { name: 'takeover', step: 0, seed: null, language: null }],
])('%s is the address of a lesson', (address, read) => {
  expect(readLessonAddress(address)).toEqual(read);
});

test.each(['.', '_', ')', ',', '%20', '%A3%AC', '%', '。', '&fbclid=x', '."', '…'])(
  'trailing punctuation is not part of the address: %s',
  (rest) => {
    const lesson = { name: 'takeover', step: 4, seed: null, language: null };
    expect(readLessonAddress(`takeover/5${rest}`)).toEqual(lesson);
    expect(readLessonAddress(`takeover%2F5%3Fseed=7${rest}`)).toEqual({ ...lesson, seed: 7 });
    expect(readLessonAddress(`s2.1d6hdss.hdLNjoIwEA${rest}`)).toBeNull();
  },
);

test.each(['s2.1d6hdss.hdLNjoIwEA', 's1.a', '', 'Takeover', 'takeover/x'])(
  '%s is not a lesson address',
  (address) => {
    expect(readLessonAddress(address)).toBeNull();
  },
);

test('a lesson address round-trips', () => {
  expect(writeLessonAddress({ lesson: TAKEOVER, at: 0, seed: 42 })).toBe('takeover');
  expect(writeLessonAddress({ lesson: TAKEOVER, at: 4, seed: 7 })).toBe('takeover/5?seed=7');
});
