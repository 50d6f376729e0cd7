import { expect, test } from 'vitest';
import { lessonOfRange } from '../../../../src/content/lessons/rendering/lessonOfRange.ts';
import { shortenRange } from '../../../../src/content/lessons/rendering/shortenRange.ts';
import type { Moment, MomentKind } from '../../../../src/model/protocol/moments/Moment.ts';
import { RUN } from '../../../support/recordedLesson.ts';
import { motion, rest } from '../../../support/scenes.ts';

const FAILOVER = [
  'start',
  'fault',
  'suspicion',
  'fail',
  'election',
  'promotion',
  'recovery',
] as const;

/** Shortens a run that has one moment each second, and whose captions all take the same time. */
function shorten(kinds: readonly MomentKind[], lengthS: number, readingMs = 5_000) {
  const moments = kinds.map((kind, at): Moment => ({
    kind,
    subject: 'A',
    nth: 1,
    atUs: at * 1e6,
    nodes: ['A'],
  }));
  const period = lessonOfRange(RUN, moments, { fromUs: 500_000, toUs: RUN.atUs }, 'overview');
  const scenes = period.lesson.steps.flatMap(() => [motion(4_000), rest(readingMs)]).slice(1);
  return shortenRange(period, scenes, lengthS * 1_000, 'en');
}

function keptKinds(...parameters: Parameters<typeof shorten>): string | undefined {
  const steps = shorten(...parameters)?.lesson.steps;
  return steps?.map(({ moment }) => moment?.kind).join(' ');
}

test('a run keeps all its steps if they fit, and otherwise the most important ones', () => {
  expect(shorten(FAILOVER, 60)).toBeNull();
  expect(keptKinds(FAILOVER, 30)).toBe('start fault fail promotion recovery');
  expect(keptKinds(FAILOVER, 15)).toBe('start fault promotion');
});

test('a shortened video opens with its title, and reports where it ends', () => {
  const short = shorten(FAILOVER, 15);
  expect(short?.lesson.steps[0]?.text).toEqual(short?.lesson.title);
  expect(short?.endUs).toBe(5_000_000);
});

test('the shortest clip of a failover that loses writes shows the loss', () => {
  expect(keptKinds([...FAILOVER, 'loss'], 15)).toBe('start fault loss');
});

test('the fault stays even if its caption does not fit', () => {
  expect(keptKinds(FAILOVER, 15, 20_000)).toBe('start fault');
});
