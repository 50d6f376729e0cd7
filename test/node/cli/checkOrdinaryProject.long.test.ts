/** The page and the command line judge the files of an ordinary project alike. */
import { expect, test } from 'vitest';
import { decodeFile } from '../../../src/model/formats/decodeText.ts';
import { runCheck } from '../../../src/node/cli/check/runCheck.ts';
import { checkGiven } from '../../support/checkGiven.ts';
import { folderOf } from '../../support/folderOf.ts';

type Files = Readonly<Record<string, string>>;

/** The server rejects all writes, so the check ends without simulating any failure. */
const COMPOSE = 'services:\n  cache:\n    image: redis:7\n    command: --min-replicas-to-write 1\n';
const MOUNTING = `${COMPOSE.replace('--', '/r.conf --')}    volumes: ["./r.conf:/r.conf"]\n`;

async function idsInPage(files: Files): Promise<readonly string[] | string> {
  const given = Object.entries(files).map(([name, text]) => ({
    name: `demo/${name}`,
    text: decodeFile(new TextEncoder().encode(text), name),
    isFound: true,
  }));
  const check = await checkGiven(given);
  return check.ok ? (check.value.findings ?? []).map(({ id }) => id) : check.error.text;
}

async function idsInCommand(files: Files): Promise<readonly string[]> {
  const { findings } = await runCheck([folderOf(files)], {});
  return findings.map(({ id }) => id);
}

function many(count: number, nameOf: (at: number) => string): Files {
  return Object.fromEntries(Array.from({ length: count }, (_, at) => [nameOf(at), 'a']));
}

test.each<readonly [string, Files]>([
  ['a Makefile', { Makefile: 'all:\n\techo hi\nservices:\n\tredis-cli ping\n' }],
  ['a Taskfile with tabs', { 'Taskfile.yml': 'tasks:\n\tup: docker compose up\n' }],
  ['a JSON file with tabs and comments', { 'tsconfig.json': '{\n\t// redis\n\t"a": [1,\n' }],
  ['notes', { 'notes.txt': 'Steps:\n\tstart redis\n' }],
  ["an application's template", { 'application.yml': 'v: @version@\nspring:\n  redis: {}\n' }],
  ['a lock file', { 'package-lock.json': `{${'"ioredis": {"a": 1},\n'.repeat(100_000)}}` }],
  ['data', { 'data.json': `[${'{"name": "redis", "b": [1, 2]},\n'.repeat(100_000)}1]` }],
  ['1,200 source files', many(1_200, (at) => `src/${at}.java`)],
])('%s does not stop the check of its folder', async (_, others) => {
  const files = { 'compose.yml': COMPOSE, ...others };

  expect(await idsInPage(files)).toEqual(['too-few-replicas/cache']);
  expect(await idsInCommand(files)).toEqual(['too-few-replicas/cache']);
});

test('a virtual environment does not count against the limit on files', async () => {
  const files = { 'compose.yml': COMPOSE, ...many(1_200, (at) => `venv/${at}.txt`) };

  expect(await idsInCommand(files)).toEqual(['too-few-replicas/cache']);
});

test.each<readonly [string, Files]>([
  ['a Compose file', { 'compose.yml': COMPOSE, 'prod.yml': 'services:\n\tcache: {}\n' }],
  ['the only YAML file', { 'prod.yml': 'replica:\n\treplicaCount: 3\n' }],
])('a syntax error in %s is still refused', async (_, files) => {
  expect(await idsInPage(files)).toMatch(/prod\.yml is not valid YAML/);
});

/** Redis 7.0.15 exits with "Bad directive or wrong number of arguments" for each of these. */
test.each(['', '# A comment\n', '\r\n'])(
  'a byte-order mark before %j is an error @costly',
  async (start) => {
    const conf = `\uFEFF${start}port 7000\nmin-replicas-to-write 1\nappendonly yes\n`;
    for (const files of [{ 'r.conf': conf }, { 'r.conf': conf, 'compose.yml': MOUNTING }]) {
      const ids = await idsInCommand(files);
      expect(ids.filter((id) => id.startsWith('conf-'))).toEqual(['conf-refused/byte-order-mark']);
      expect(await idsInPage(files)).toEqual(ids);
    }
  },
);
