import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeFigureLink } from '../../../../src/model/formats/figures/figureLink.ts';
import { readFigure } from '../../../../src/model/formats/figures/readFigure.ts';
import { unwrapOrThrow } from '../../../../src/model/formats/InputError.ts';
import { branchOf } from '../../../../src/model/formats/lessons/recordedBranches.ts';
import { writeLesson } from '../../../../src/model/formats/lessons/writeLesson.ts';
import { streamCodec } from '../../../../src/model/formats/runs/streamCodec.ts';
import { recordedLesson } from '../../../support/recordedLesson.ts';

/** Articles contain links of this format, so this file must never be written again. */
const F1 = readFileSync(new URL('f1.txt', import.meta.url), 'utf8').trim();

test('a link of the first format still opens', async () => {
  const { lessons, setting, labelsByValue } = unwrapOrThrow(
    await decodeFigureLink(F1, streamCodec),
  );

  expect(setting?.label.en).toBe('Replication delay');
  expect(setting?.values.map(({ en }) => en)).toEqual(['0 ms', '100 ms', '500 ms', '1000 ms']);
  expect(labelsByValue?.map(({ length }) => length)).toEqual([5, 5, 5, 5]);
  expect(branchOf(lessons[2] ?? {})?.inputs.map(({ input }) => input)).toEqual([
    { type: 'replication.delay', delayUs: 500_000 },
    { type: 'node.kill', node: 0 },
  ]);
});

test.each([
  ['linkDamaged', F1.slice(0, -20)],
  ['linkDamaged', ''],
  ['laterVersion', F1.replace('f1', 'f2')],
  ['linkTooLong', F1.padEnd(70_000, 'A')],
])('a link is rejected with %s', async (code, link) => {
  expect(await decodeFigureLink(link, streamCodec)).toMatchObject({ error: { code } });
});

const RUN = { lesson: JSON.parse(writeLesson(recordedLesson())), labels: [null, 'Won'] };
const VALID = { chart: null, setting: null, firstStep: 0, runs: [RUN] };
const SETTING = { label: 'Delay', values: ['0', '1'], initial: 0 };

test.each([
  [{ chart: 'pie' }, 'chart'],
  [{ runs: [] }, 'runs must have 1 to 6 entries'],
  [{ runs: Array(7).fill(RUN) }, 'runs must have 1 to 6 entries'],
  [{ runs: [{ ...RUN, lesson: { ...RUN.lesson, steps: [] } }] }, 'run 1: steps must'],
  [{ runs: [{ ...RUN, labels: [null, 5] }] }, 'must be a string'],
  [{ firstStep: 2 }, 'one label for each step'],
  [{ firstStep: -1 }, 'firstStep is not a valid index'],
  [{ setting: SETTING }, 'one run for each value'],
  [{ setting: { ...SETTING, initial: 2 }, runs: [RUN, RUN] }, 'initial is not a valid index'],
])('invalid figure %# is rejected', (change, message) => {
  expect(readFigure(VALID)).toMatchObject({ firstStep: 0 });
  expect(readFigure({ ...VALID, ...change })).toContain(message);
});
