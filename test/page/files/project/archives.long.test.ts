/** The archives come from the real zip and tar, and from Python's zipfile. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { encodingQuestionStore } from '../../../../src/page/files/project/encodingQuestion.ts';
import {
  suggestEncoding,
  type NameEncoding,
} from '../../../../src/page/files/project/nameEncodings.ts';
import { LAB_RULES, TEST_RULES } from '../../../../src/page/files/project/ProjectRules.ts';
import { sourceOfArchive } from '../../../../src/page/files/project/ProjectSource.ts';
import { readSource } from '../../../../src/page/files/project/readProject.ts';

/** Runs a program that writes the archive `out.zip` or `out.tgz`, and returns the files that the lab and Test read. */
async function filesOf(program: string, script: string, name = 'out.zip'): Promise<unknown> {
  const cwd = mkdtempSync(join(tmpdir(), 'archive-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  execFileSync(program, ['-c', script], { cwd, stdio: 'pipe' });
  const source = sourceOfArchive(new File([readFileSync(join(cwd, name))], name));
  const [lab, tested] = await Array.fromAsync([LAB_RULES, TEST_RULES], async (rules) => {
    const read = await readSource(source, rules);
    return read.ok ? Object.fromEntries(read.value.files.map((one) => [one.path, one.text])) : read;
  });
  expect(tested).toEqual(lab);
  return lab;
}

function answerWith(encoding: NameEncoding | null): void {
  onTestFinished(encodingQuestionStore.subscribe((question) => question?.answer(encoding)));
}

const FILES = 'mkdir -p demo/配置; echo a > demo/compose.yml; echo b > demo/配置/café.conf';
const READ = { 'compose.yml': 'a\n', '配置/café.conf': 'b\n' };

test.each(['zip -r out.zip demo', 'zip -r -fz out.zip demo', 'zip -r - demo | cat > out.zip'])(
  'the archive of `%s` is read',
  async (command) => {
    expect(await filesOf('sh', `${FILES}; ${command}`)).toEqual(READ);
  },
);

test.each([
  ['the V7 format', 'tar -czf out.tgz --format=v7 demo'],
  [
    'decomposed names',
    String.raw`mv demo/配置/c* demo/配置/$(printf 'cafe\314\201.conf'); tar -czf out.tgz demo`,
  ],
  ['64 MiB of padding', '(tar -cf - demo; head -c 64M /dev/zero) | gzip -1 > out.tgz'],
])('a tar archive with %s is read', async (_, command) => {
  expect(await filesOf('sh', `${FILES}; ${command}`, 'out.tgz')).toEqual(READ);
});

test.each([
  ['gbk', READ],
  [null, { ok: false, error: 'cancelled' }],
] as const)('a tar archive with names in GBK follows the answer %s', async (encoding, expected) => {
  const script = `${FILES}; mv demo/配置/c* demo/配置/$(echo café.conf | iconv -t gbk); mv demo/配置 demo/$(echo 配置 | iconv -t gbk); tar -czf out.tgz demo`;
  answerWith(encoding);

  expect(await filesOf('sh', script, 'out.tgz')).toEqual(expected);
});

test.each(['gnu', 'pax'])('a hard link in the %s format is an ordinary file', async (format) => {
  const script = `${FILES}; ln demo/配置/c* demo/配置/z.conf; tar -czf out.tgz --sort=name --format=${format} demo`;

  expect(await filesOf('sh', script, 'out.tgz')).toEqual({ ...READ, '配置/z.conf': 'b\n' });
});

test('a gzip member that begins exactly at a multiple of 16 KiB is read', async () => {
  const script = `
import gzip, os
os.system('${FILES}; tar -cf all demo')
tar = open('all', 'rb').read()
first = gzip.compress(tar[:512])
name = b'n' * (16384 - len(first) - 1) + bytes(1)
open('out.tgz', 'wb').write(first[:3] + bytes([8]) + first[4:10] + name + first[10:] + gzip.compress(tar[512:]))`;

  expect(await filesOf('python3', script, 'out.tgz')).toEqual(READ);
});

test('a tar archive that announces more than 1 GiB is refused at that header', async () => {
  const script = 'truncate -s 2G a.mov; tar -cf - a.mov | head -c 1M | gzip > out.tgz';

  expect(await filesOf('sh', script, 'out.tgz')).toEqual({ ok: false, error: 'sourceTooLarge' });
});

test('a video of 100 MiB in a tar.gz file is skipped @costly', async () => {
  const script = `${FILES}; truncate -s 100M demo/a.mov; tar -cf - demo | gzip -1 > out.tgz`;

  expect(await filesOf('sh', script, 'out.tgz')).toEqual(READ);
});

test('70,000 files in node_modules, for which zipfile writes Zip64, are skipped @costly', async () => {
  const script = `
import zipfile
with zipfile.ZipFile('out.zip', 'w') as z:
    for at in range(70000): z.writestr(f'demo/node_modules/{at}/LICENSE', '')
    z.writestr('demo/compose.yml', 'a\\n')
    z.writestr('demo/配置/café.conf', 'b\\n')`;

  expect(await filesOf('python3', script)).toEqual(READ);
});

test.each<[string, string[], string]>([
  ['gbk', ['目录'], 'zh-CN'],
  ['gbk', ['设定', '哨兵1'], 'en-US zh'],
  ['big5', ['說明', '許可'], 'zh-TW zh'],
  ['shift_jis', ['設定', 'ソース'], 'ja'],
  ['cp949', ['새 폴더', '테스트'], 'ko-KR'],
  ['cp866', ['Настройки'], 'uk'],
  ['cp850', ['Übung1'], 'de'],
  ['cp437', ['Größe', 'données'], 'en'],
  ['utf-8', ['配置', 'Übung'], 'ru'],
])(
  'unmarked names in %s are read: %s, for the languages %s',
  async (encoding, folders, languages) => {
    answerWith(suggestEncoding(languages.split(' ')));
    // zipfile itself marks every name that is not ASCII as UTF-8.
    const script = `
import zipfile
class Unmarked(zipfile.ZipInfo):
    def _encodeFilenameFlags(self): return self.filename.encode('${encoding}'), self.flag_bits
with zipfile.ZipFile('out.zip', 'w') as z:
    for folder in ${JSON.stringify(folders)}:
        info = Unmarked(f'demo/{folder}/a.conf')
        info.create_system = 0
        z.writestr(info, 'a')`;

    expect(await filesOf('python3', script)).toEqual(
      Object.fromEntries(folders.map((folder) => [`${folder}/a.conf`, 'a'])),
    );
  },
);
