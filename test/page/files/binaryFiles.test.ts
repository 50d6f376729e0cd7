import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { tarOf } from '../../support/tarOf.ts';
import { binaryKind } from '../../../src/model/formats/binaryKind.ts';
import { dropFiles } from '../../../src/page/files/droppedFile.ts';
import { noticeStore, type PageNotice } from '../../../src/page/store/notices.ts';
import { workspace } from '../../support/workspace.ts';

const fileOf = (bytes: string | Buffer, name = 'a') =>
  new File([Uint8Array.from(Buffer.from(bytes as string, 'latin1'))], name);
const zipOf = (name: string) => `PK\x03\x04${'\0'.repeat(26)}${name}`;

test.each([
  ['a dump', 'REDIS0010\xFA\x09redis-ver', 'redis'],
  ['an append-only file', '*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n', 'redis'],
  ['an append-only file with timestamps', '#TS:1700000000\r\n*1\r\n$4\r\nPING\r\n', 'redis'],
  ['its manifest', 'file appendonly.aof.1.base.rdb seq 1 type b\n', 'redis'],
  ['a compressed dump', gzipSync('REDIS0010'), 'packed'],
  ['a folder as .tar', await tarOf({ 'a.aof': 'x' }), 'packed'],
  ['a .zip', zipOf('dump.rdb'), 'zip'],
  ['a workbook', zipOf('[Content_Types].xml'), 'document'],
  ['an image', '\x89PNG\r\n\x1A\n', 'document'],
  ['a PDF', '%PDF-1.7\n', 'document'],
  ['an executable', `\x7FELF\x02\x01\x01${'\0'.repeat(60)}\x03\x01\x05`, 'binary'],
  ['commands', 'SET a 1\nGET a\n', null],
  ['terminal colour codes', '\x1B[32mSET\x1B[0m a 1', null],
  ['text in a legacy code page', 'requirepass Gr\xFC\xDFe', null],
  ['UTF-16', Buffer.from('SET a 1', 'utf16le'), null],
  ['UTF-16 of Chinese', Buffer.from('\uFEFF谁会', 'utf16le'), null],
  ['nothing', '', null],
])('%s is recognized by its first bytes', async (_, bytes, kind) => {
  expect(await binaryKind(fileOf(bytes))).toBe(kind);
});

/** The notices that are shown while `act` runs. */
async function noticesOf(act: () => Promise<void>): Promise<readonly Partial<PageNotice>[]> {
  const notices: Partial<PageNotice>[] = [];
  const end = noticeStore.subscribe(({ latest }) => {
    if (latest) notices.push({ code: latest.code, params: latest.params });
  });
  await act();
  end();
  return notices;
}

test('several unsupported files of one kind get a single notice', async () => {
  const packed = ['1', '2', '3', '4'].map((name) => fileOf(gzipSync('x'), `${name}.gz`));
  const notices = await noticesOf(() =>
    dropFiles(workspace, [...packed, fileOf('%PDF-1.7', 'a.pdf')]),
  );

  expect(notices).toEqual([
    { code: 'file_packed', params: { names: '1.gz, 2.gz, 3.gz, …' } },
    { code: 'file_document', params: { names: 'a.pdf' } },
  ]);
});

test('a folder, which no page can read, is named', async () => {
  const folder = fileOf('', 'data');
  folder.slice = () => {
    throw new DOMException('A requested file could not be read', 'NotReadableError');
  };

  expect(await noticesOf(() => dropFiles(workspace, [folder]))).toEqual([
    { code: 'file_unreadable', params: { names: 'data' } },
  ]);
});

test('a command file over the limit is rejected with its size and is not read', async () => {
  const long = fileOf(`GET a\n${' '.repeat(9 * 2 ** 20)}`, 'monitor.txt');
  long.arrayBuffer = () => Promise.reject(new Error('it was read'));

  expect(await noticesOf(() => dropFiles(workspace, [long]))).toEqual([
    { code: 'fileTooLarge', params: { name: 'monitor.txt', size: 9.1, max: 8 } },
  ]);
});
