import { deflateRawSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { fnv1a } from '../../../../src/model/base/fnv.ts';
import { writeAssignmentLink } from '../../../../src/model/formats/homework/Assignment.ts';
import { encodeLessonLink } from '../../../../src/model/formats/lessons/lessonLink.ts';
import { toBase64Url } from '../../../../src/model/base/base64.ts';
import { writePairLink } from '../../../../src/model/formats/runs/pairLink.ts';
import { mayNeedRepair } from '../../../../src/page/app/navigation/normalizeAddress.ts';
import { repairLink } from '../../../../src/page/app/navigation/repairLink.ts';
import { readAddress } from '../../../../src/page/app/navigation/Screen.ts';
import { streamCodec } from '../../../../src/model/formats/runs/streamCodec.ts';
import { recordedLesson, RUN } from '../../../support/recordedLesson.ts';

async function lessonLink(): Promise<string> {
  const link = await encodeLessonLink(recordedLesson(), streamCodec);
  return link.ok ? link.value : '';
}

async function open(address: string): Promise<readonly [kind?: string, link?: string]> {
  const { content, overlay } = readAddress(address);
  const view = overlay ?? content;
  const link = view?.link ?? '';
  return [view?.kind ?? '', mayNeedRepair(link) ? await repairLink(link) : link];
}

const base64 = (json: unknown): string =>
  toBase64Url(new TextEncoder().encode(JSON.stringify(json)));
const LESSON = await lessonLink();
const PAIR = writePairLink({ pair: [RUN, RUN], offsetUs: 0 }) ?? '';

describe.each([
  // A run's link has the same envelope as a lesson's.
  ['run', LESSON.replace('l1', 's2')],
  ['ownLesson', LESSON],
  ['compare', PAIR],
  ['test', `test.${base64({ name: 'A deployment with three masters' })}.${PAIR}`],
  ['runs', `ask.${base64({ question: 1, worst: 1 })}`],
  ['assignment', writeAssignmentLink({ title: 'Week 1', exercises: ['takeover'] })],
])('a link of the kind %s', (kind, link) => {
  test.each(['%0A', '%0D%0A%20', '%20', '%E2%80%8B', '\u200B', '%C2%A0'])(
    'opens with %j inserted',
    async (inserted) => {
      for (const at of [1, 3, 7, 20, link.length - 1])
        expect(await open(link.slice(0, at) + inserted + link.slice(at))).toEqual([kind, link]);
    },
  );

  test.each(['_', '__', '_.', '%5F', '%20and%20more%20words'])('opens before %s', async (end) => {
    expect(await open(link + end)).toEqual([kind, link]);
    expect(await open(link.replaceAll(/.{9}/g, '$&%0A') + end)).toEqual([kind, link]);
  });

  test('opens with encoded punctuation, and keeps its options', async () => {
    const encoded = link.replaceAll(/[._-]/g, (char) => `%${char.charCodeAt(0).toString(16)}`);

    expect(await open(`${encoded}%3Flang%3Dzh`)).toEqual([kind, `${link}?lang=zh`]);
    expect(await open(`${link}_?title=a%20%26b`)).toEqual([kind, `${link}?title=a%20%26b`]);
  });

  test('stays as it is if it is truncated', async () => {
    const truncated = `${link.slice(0, -9)}_`;

    expect(await open(truncated)).toEqual([kind, truncated]);
  });
});

test('a link keeps its step, and an underscore that belongs to its data', async () => {
  expect(await open(`${LESSON}%0A/5`)).toEqual(['ownLesson', `${LESSON}/5`]);
  // Without compression, the question marks end the data with six set bits.
  const link = `l1.${fnv1a('????').toString(36)}.${toBase64Url(deflateRawSync('????', { level: 0 }))}`;

  expect(link).toMatch(/_$/);
  expect(await open(link)).toEqual(['ownLesson', link]);
  expect(await open(`${link}_`)).toEqual(['ownLesson', link]);
});
