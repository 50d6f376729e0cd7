/** Installs the package outside the checkout, and runs the README's examples there. */
import { execSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../bin/run.mjs';
import { runInShell } from './manual/runInShell.ts';

function findExample(pattern: RegExp): string {
  const [example] = pattern.exec(readFileSync(join(ROOT, 'README.md'), 'utf8')) ?? [];
  if (example === undefined) throw new Error(`the README has no example like ${pattern}`);
  return example;
}

/** Adds the built page to a clone, so that npm builds only the commands and the library while the page is current. */
function cloneWithPage(clone: string): void {
  execSync(`git clone --quiet --depth 1 "${pathToFileURL(ROOT).href}" "${clone}"`);
  for (const path of ['dist', '.build/page.fingerprint'])
    if (existsSync(join(ROOT, path)))
      cpSync(join(ROOT, path), join(clone, path), { recursive: true });
  // Converted line endings would change the page's fingerprint.
  writeFileSync(join(clone, '.gitattributes'), '* -text');
  const git = 'git -c user.name=Test -c user.email=test@example.com -c commit.gpgsign=false';
  execSync(`git add --force . && ${git} commit --quiet --allow-empty -m page`, { cwd: clone });
}

test(
  'the README’s examples run, and the page is served, after installing a Git URL of the last commit',
  { timeout: 900_000 },
  async () => {
    const cwd = mkdtempSync(join(tmpdir(), 'slotscope-'));
    onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
    const run = (command: string) => execSync(command, { cwd, encoding: 'utf8', stdio: 'pipe' });
    writeFileSync(join(cwd, 'package.json'), '{ "name": "app" }');
    writeFileSync(join(cwd, 'example.mjs'), findExample(/(?<=```js\n)[^`]+/));
    writeFileSync(join(cwd, 'values.yaml'), 'sentinel:\n  enabled: true\n');

    cloneWithPage(join(cwd, 'clone'));
    run(`npm install --prefer-offline --no-audit "git+${pathToFileURL(cwd).href}/clone"`);
    symlinkSync(join(ROOT, 'node_modules/ioredis'), join(cwd, 'node_modules/ioredis'), 'junction');

    expect(run('node example.mjs')).toMatch(/^lost-reply +FAILED +INCRBY "balance" on A /m);
    // Exit status 1 reports findings, and 2 would report that the check could not run.
    expect(run(`${findExample(/^npx slotscope check values.*/m)} || test $? = 1`)).toContain(
      '3 Sentinels',
    );

    const { output } = await runInShell('npx slotscope', cwd, { PORT: 0 });
    const page = await fetch(/http:\/\/127\.0\.0\.1:\d+/.exec(output)?.[0] ?? output);
    expect(await page.text()).toContain('<title>Slotscope');
  },
);
