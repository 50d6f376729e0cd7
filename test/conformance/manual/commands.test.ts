/**
 * Runs the commands of the README and the manual from their text, in a clean copy of the repository
 * and in a project that installs its archive. Each test needs the files of the earlier ones.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ROOT } from '../../../bin/run.mjs';
import { cacheArchive } from '../../published/cachedArchive.ts';
import { IS_DIST_PUBLISHED, PUBLISHED_ENV } from '../../published/publishedSite.ts';
import { listFiles, readText } from '../../support/tidy/SourceFile.ts';
import { IS_SWEEP } from '../../support/sampleOf.ts';
import { createClone, createUserProject } from './folders.ts';
import { readCommands } from './readCommands.ts';
import { runInShell, type ShellResult } from './runInShell.ts';

const PAGES = [
  'README.md',
  'docs/hosting.md',
  'docs/testing.md',
  ...listFiles(['docs']).filter((path) => path.startsWith('docs/check')),
  'docs/many-runs.md',
];
const IN_CLONE = /^npm (ci && npm )?(start|run|pack)|^node scripts/;
/** The first matching row gives a command's status and output. Other commands must exit with 0. */
const EXPECTED: readonly (readonly [RegExp, number | 'serving', RegExp])[] = [
  [/npm start$|^npx slotscope$/, 'serving', /Slotscope is at http:\/\/127\.0\.0\.1:/],
  [/slotscope bridge/, 'serving', /^ready .*control/m],
  [/slotscope check .*values-prod/, 0, /5 Sentinels/],
  [/slotscope check/, 0, /3 Sentinels/],
  [/^npx slotscope (try|merge)/, 0, /cluster-node-timeout 2000/],
];

const folder = mkdtempSync(join(tmpdir(), 'slotscope-'));
const clone = join(folder, 'clone');
const project = join(folder, 'project');
let builds = 0;

beforeAll(async () => {
  await createClone(clone);
  createUserProject(project);
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Two seeds are enough for a question that is split into two shards. */
const withFewSeeds = (text: string): string =>
  IS_SWEEP ? text : text.replace(/"seeds": \d+/, '"seeds": 2');

async function run(command: string, cwd: string): Promise<ShellResult> {
  // Another program may be using the bridge's default ports.
  const line = withFewSeeds(command).replace(/--control-port$/, '$& 0 --port 0');
  const { status, output } = await runInShell(line, cwd, {
    ...PUBLISHED_ENV,
    // A flag must select the published build without the help of its variable.
    ...(command.includes('--url') && { SLOTSCOPE_URL_OF: '' }),
    ...(command.includes('--course') && { SLOTSCOPE_COURSE: '' }),
    PORT: 0,
    [command.startsWith('npm ci') ? 'npm_config_prefer_offline' : 'npm_config_offline']: true,
    npm_config_audit: false,
    npm_config_update_notifier: false,
  });
  if (output.includes('Building the playground')) builds++;
  return { status, output };
}

function expectedOf(command: string): ShellResult {
  const [, status = 0, text = /^/] = EXPECTED.find(([pattern]) => pattern.test(command)) ?? [];
  return { status, output: expect.stringMatching(text) };
}

const STEPS = PAGES.flatMap((page) =>
  readCommands(readText(page)).map((command) => ({ page, command })),
);
const COMMANDS = [...new Set(STEPS.map(({ command }) => command))];
const isInstallation = (command: string): boolean => command.startsWith('npm install');

describe('in a clone', { timeout: 540_000 }, () => {
  test.each(COMMANDS.filter((command) => IN_CLONE.test(command)))('%s', async (command) => {
    const result = await run(command, clone);

    expect(result, `It printed:\n${result.output}`).toEqual(expectedOf(command));
  });

  test("all commands share one build, which in the gate is the gate's own", () => {
    expect(builds).toBe(IS_DIST_PUBLISHED ? 0 : 1);
    expect(readFileSync(join(clone, 'dist/l/week-one.html'), 'utf8')).toContain(
      `${PUBLISHED_ENV.SLOTSCOPE_URL_OF}l/week-one.png`,
    );
  });
});

describe("in a user's project", () => {
  beforeAll(() => {
    const archive = `slotscope-${JSON.parse(readText('package.json')).version}.tgz`;
    cpSync(join(clone, archive), join(project, archive));
    cacheArchive(clone, archive);
  });

  test.each(COMMANDS.filter(isInstallation))('%s', async (command) => {
    const result = await run(command, project);

    expect(result, `It printed:\n${result.output}`).toEqual(expectedOf(command));
  });

  for (const { page, command } of STEPS) {
    if (IN_CLONE.test(command) || isInstallation(command)) continue;
    test(`${page}: ${command.split('\n')[0]}`, async () => {
      for (const [, name = '', text = ''] of readText(page).matchAll(
        /save it as `(.+)`:\s+```\w+([^`]+)/g,
      ))
        writeFileSync(join(project, name), withFewSeeds(text));

      const result = await run(command, project);

      expect(result, `It printed:\n${result.output}`).toEqual(expectedOf(command));
    });
  }

  test("the README's program prints what its comment says", async () => {
    const [, program = ''] = /```js\n([^`]+)/.exec(readText('README.md')) ?? [];
    writeFileSync(join(project, 'example.mjs'), program);
    symlinkSync(join(ROOT, 'node_modules/ioredis'), join(project, 'node_modules/ioredis'));

    expect(await run('node example.mjs', project)).toEqual({
      status: 0,
      output: [...program.matchAll(/^\/\/ (.*)$/gm)].map(([, line]) => `${line}\n`).join(''),
    });
  });
});
