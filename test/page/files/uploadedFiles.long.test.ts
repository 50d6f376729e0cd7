import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { tarOf } from '../../support/tarOf.ts';
import { GIVEN_BYTES_MAX } from '../../../src/model/protocol/limits.ts';
import { readUpload } from '../../../src/page/files/uploadedFiles.ts';

const DUMP = 'REDIS0010\xFA\xFF\0';
const bytes = (text: string) => Buffer.from(text, 'latin1');

test('an RDB file reads the same plain and compressed', async () => {
  const expected = [{ name: 'dump.rdb', text: DUMP }];

  expect(await readUpload(new File([bytes(DUMP)], 'dump.rdb'))).toEqual(expected);
  expect(await readUpload(new File([gzipSync(bytes(DUMP))], 'dump.rdb.gz'))).toEqual(expected);
});

test('a packed folder holds its files, without those that macOS adds', async () => {
  const archive = await tarOf({ 'aof/._a.aof': '\0\x05\x16\x07', 'aof/a.aof': DUMP });

  expect(await readUpload(new File([gzipSync(archive)], 'a.tgz'))).toEqual([
    { name: 'a.aof', text: DUMP },
  ]);
});

test('a corrupt archive is left as it is, and an oversized one is not read to its end @costly', async () => {
  const [damaged] = await readUpload(new File([gzipSync(bytes(DUMP)).subarray(0, 15)], 'a.gz'));
  const [long] = await readUpload(new File([gzipSync(Buffer.alloc(100_000_000))], 'b.gz'));

  expect(damaged?.text.startsWith('\x1F\x8B')).toBe(true);
  expect(long?.text.length).toBeGreaterThan(GIVEN_BYTES_MAX);
  expect(long?.text.length).toBeLessThan(2 * GIVEN_BYTES_MAX);
});
