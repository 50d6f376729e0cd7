/** Links and saved runs of the version before: they open whole, and come to what they told. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { engineApi } from '../../src/engine/engineApi.ts';
import { HostBench } from '../support/hostBench.ts';

interface Shared {
  readonly name: string;
  readonly link: string;
  readonly file?: string;
}

const FILE = join(import.meta.dirname, 'runs52e80f5d.json');
const RUNS = JSON.parse(readFileSync(FILE, 'utf8')) as readonly Shared[];

test.each(RUNS)('a link opens whole: $name', ({ link }) => {
  const bench = new HostBench(engineApi);
  bench.returnsFrames = false;
  const { shared, setup } = bench.get('run.openLink', { link });

  expect(shared).toMatchObject({ engineVersion: 2, dropped: [] });
  expect(setup).not.toHaveProperty('settled');
  expect(shared?.found).toEqual(shared?.told);
});

test.each(RUNS.filter(({ file }) => file !== undefined))(
  'a saved run opens as its link does: $name',
  ({ link, file }) => {
    const bench = new HostBench(engineApi);
    bench.returnsFrames = false;
    const opened = bench.get('run.openLink', { link });
    const inputs = bench.get('branch.list', null)[0]?.inputs;

    expect(bench.get('run.openFile', { text: file ?? '' })).toEqual(opened);
    expect(bench.get('branch.list', null)[0]?.inputs).toEqual(inputs);
  },
);
