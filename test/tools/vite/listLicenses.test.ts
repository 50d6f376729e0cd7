import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build, type Rolldown } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { listLicenses } from '../../../tools/vite/listLicenses.mjs';

const PAGE = `import { quantize } from 'gifenc/dist/gifenc.esm.js';
  console.log(quantize, new Worker(new URL('./worker.js', import.meta.url), { type: 'module' }));`;
const WORKER = `import { diffLines } from 'diff';
  import { mean } from 'jstat';
  import { parse } from 'unbash';
  console.log(diffLines, mean, parse, import('semver/functions/valid.js'));`;

test('the list has exactly the packages of the page and its worker', async () => {
  mkdirSync('.build', { recursive: true });
  const root = mkdtempSync(resolve('.build/licenses-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFileSync(join(root, 'page.js'), PAGE);
  writeFileSync(join(root, 'worker.js'), WORKER);

  const { output } = (await build({
    configFile: false,
    root,
    logLevel: 'error',
    plugins: [listLicenses('licenses.md')],
    worker: { format: 'es' },
    build: { write: false, rolldownOptions: { input: join(root, 'page.js') } },
  })) as Rolldown.RolldownOutput;

  const file = output.find(({ fileName }) => fileName === 'licenses.md');
  const list = file?.type === 'asset' ? String(file.source) : '';
  const names = list.match(/(?<=^## )\S+(?= - )/gm);
  expect(names?.toSorted()).toEqual(['diff', 'gifenc', 'jstat', 'semver', 'unbash']);
  expect(list).toContain('Kevin Decker');
  expect(list).toContain('Mark Tyler and Dmitry Groshev');
});
