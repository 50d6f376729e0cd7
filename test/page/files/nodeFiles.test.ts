import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { uploadFiles } from '../../../src/page/files/nodeFiles.ts';
import { noticeStore } from '../../../src/page/store/notices.ts';
import { workspace } from '../../support/workspace.ts';

const MEGABYTE = 2 ** 20;
const fileOf = (bytes: Buffer, name: string) => new File([Uint8Array.from(bytes)], name);

test.each([
  [
    'a dump',
    [fileOf(Buffer.alloc(23 * MEGABYTE), 'dump.rdb')],
    { code: 'givenTooLarge', params: { name: 'dump.rdb', size: 23, max: 16 } },
  ],
  [
    'several files together',
    [fileOf(Buffer.alloc(10 * MEGABYTE), 'a.rdb'), fileOf(Buffer.alloc(10 * MEGABYTE), 'b.aof')],
    { code: 'givenTooLarge', params: { name: 'a.rdb, b.aof', size: 20, max: 16 } },
  ],
  [
    'a compressed file',
    [fileOf(gzipSync(Buffer.alloc(40 * MEGABYTE)), 'dump.rdb.gz')],
    { code: 'givenUnpacksTooLarge', params: { name: 'dump.rdb.gz', max: 16 } },
  ],
  [
    'a .zip',
    [fileOf(Buffer.from('PK\x03\x04'), 'dump.zip')],
    { code: 'file_zip', params: { names: 'dump.zip' } },
  ],
])('%s that no node would accept is rejected before any request', async (_, files, notice) => {
  expect(await uploadFiles(workspace, 0, files)).toBe(false);
  expect(noticeStore.getState().latest).toMatchObject(notice);
});
