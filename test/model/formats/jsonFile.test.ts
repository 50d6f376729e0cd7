import { expect, test } from 'vitest';
import { dropFiles } from '../../../src/page/files/droppedFile.ts';
import { isJsonFile, readJsonFile } from '../../../src/model/formats/jsonFile.ts';
import { noticeStore } from '../../../src/page/store/notices.ts';
import { workspace } from '../../support/workspace.ts';

const TEXT = '{\n  "name": "mine", "title": "谁"\n}\n';

const utf16 = Buffer.from(`\uFEFF${TEXT}`, 'utf16le');

test.each([
  ['UTF-8 with a mark', `\uFEFF${TEXT}`],
  ['UTF-16 of Windows', utf16],
  ['below a comment', `// mine\r\n// of May\r\n${TEXT}`],
  ['a Markdown code fence', `\`\`\`json\r\n${TEXT}\`\`\`\r\n`],
])('JSON is read from %s', async (_, content) => {
  const file = new File([content], 'mine.json');

  expect(await isJsonFile(file)).toBe(true);
  expect(JSON.parse(await readJsonFile(file))).toEqual(JSON.parse(TEXT));
});

test('JSON after a comment is not read as traffic, and commands are not read as JSON', async () => {
  expect(await isJsonFile(new File([`// mine\n${TEXT}`], 'mine.json'))).toBe(true);
  expect(await isJsonFile(new File(['SET a {'], 'commands.txt'))).toBe(false);
  // Each `//` could start a comment, so a backtracking parser would never finish.
  expect(await isJsonFile(new File(['// '.repeat(170)], 'commands.txt'))).toBe(false);
});

test('a lesson in a legacy code page is rejected rather than garbled', async () => {
  // The text 谁会 in GBK, as Notepad saves it on a Chinese version of Windows.
  const gbk = [0xcb, 0xad, 0xbb, 0xe1];
  const bytes = [...Buffer.from('{"says":"'), ...gbk, ...Buffer.from('"}')];

  await dropFiles(workspace, [new File([Uint8Array.from(bytes)], 'mine.json')]);

  expect(noticeStore.getState().latest).toMatchObject({
    code: 'lessonBad',
    params: { why: expect.stringContaining('UTF-8') },
  });
});
