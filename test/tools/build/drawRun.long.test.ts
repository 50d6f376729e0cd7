import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { completePictures } from '../../../tools/vite/runPictures.mjs';
import { drawRun } from '../../../tools/build/drawRun.ts';
import type { RunThumbnail } from '../../../src/protocol/Miniature.ts';
import { thumbnailRuns } from '../../../src/scenarios/picturedRuns.ts';

const KEPT = readFileSync(
  new URL('../../../src/scenarios/pictures.jsonl', import.meta.url),
  'utf8',
);
const PICTURES = KEPT.trim()
  .split('\n')
  .map((line) => JSON.parse(line) as RunThumbnail);
const pictureOf = (name: string) => PICTURES.find((one) => one.name === name)?.miniature;

// One scenario of each kind. If this fails, run: node scripts/runNode.mjs tools/build/pictures.ts
// src/scenarios/pictures.jsonl
test.each(['minority', 'severalKeys', 'powerAndFsync', 'shortFreeze'])(
  'the saved thumbnail of %s matches its current run',
  (name) => {
    const run = thumbnailRuns().find((one) => one.name === name);

    expect(run && { name, key: run.key, ...drawRun(run) }).toEqual(
      PICTURES.find((one) => one.name === name),
    );
  },
);

test('a partitioned master causes temporary split brain, and writes are lost when the partition heals', () => {
  const { lanes = [], losses = [], disturbed = [] } = pictureOf('minority') ?? {};
  const [old, young] = lanes.map(({ spans }) => spans.find((span) => span[2] === 'master'));

  expect(lanes.map(({ name }) => name)).toEqual(['A', 'A/1']);
  expect(young?.[0]).toBeLessThan(old?.[1] ?? 0);
  expect(losses).toHaveLength(1);
  expect(losses[0]).toBeGreaterThanOrEqual(disturbed[0]?.[1] ?? Infinity);
});

test('clients that wait out a TILT are not shown as failing forever', () => {
  expect(pictureOf('noMajority')?.outcome.isFailing).toBe(true);
  expect(pictureOf('clockJump')?.outcome).toMatchObject({ isFailing: false, promotions: 1 });
});

describe('the build', () => {
  const kept =
    '{"name":"a","key":"1","x":1}\r\n{"name":"b","key":"2"}\r\n{"name":"gone","key":"3"}\r\n';
  const draw = async (names: readonly string[]) => `drawn ${names.join()}`;

  test('runs nothing when all thumbnails are up to date', async () => {
    expect(await completePictures(kept, [{ name: 'a', key: '1' }], draw)).toBe(
      '{"name":"a","key":"1","x":1}\n',
    );
  });

  test('plays the runs that are new or have changed', async () => {
    const wanted = [
      { name: 'a', key: '1' },
      { name: 'b', key: '22' },
      { name: 'c', key: '4' },
    ];

    expect(await completePictures(kept, wanted, draw)).toBe(
      '{"name":"a","key":"1","x":1}\ndrawn b,c',
    );
  });
});
