/** What the page shows is made by `npm run fidelity -- --write`: if a test here fails, run that again. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { comparedFile } from '../../../tools/fidelity/comparedFile.ts';
import { compareGroup, countedRuns, groupsOf } from '../../../tools/fidelity/fidelity.ts';
import type { RecordedFile } from '../../../tools/fidelity/Recorded.ts';
import type { ComparedExperiment } from '../../../src/protocol/Comparison.ts';
import { dotRows, withOnly } from '../../../src/views/truth/comparison.ts';
import { english } from '../../../src/views/truth/english.ts';
import { sayValue } from '../../../src/views/truth/truthWords.ts';

const RECORDED = new URL('../../fidelity/recorded/', import.meta.url);
const read = (url: URL): unknown => JSON.parse(readFileSync(url, 'utf8'));
const recorded = (name: string) => read(new URL(`${name}.json`, RECORDED)) as RecordedFile;
const ALL = read(
  new URL('../../../src/views/truth/comparison.json', import.meta.url),
) as ComparedExperiment[];
const shownOf = (name: string): ComparedExperiment[] => ALL.filter(({ file }) => file === name);

test('every run of every recording is there', () => {
  const names = readdirSync(RECORDED).map((name) => name.replace('.json', ''));
  const shownRuns = (name: string): number =>
    shownOf(name).reduce((sum, one) => sum + one.recordedRuns, 0);

  expect(names.map((name) => [name, shownRuns(name)])).toEqual(
    names.map((name) => [name, recorded(name).runs.length]),
  );
  expect(ALL.filter(({ figures }) => figures.length === 0)).toEqual([]);
});

test.each(['a_kill_3m1r_nt1000', 'j_sentinel_stop_3s2r_da1000'])(
  'the dots and verdicts of %s are those of today’s engine',
  (name) => {
    expect(shownOf(name)).toEqual(comparedFile(name, recorded(name), 40));
  },
);

test('a median of fewer than 8 recordings is labelled so, and no other is', () => {
  const medians = ALL.filter(({ scenario }) => scenario !== 'idle')
    .flatMap(({ figures }) => figures)
    .filter(({ agreement }) => agreement !== 'notJudged');

  expect(medians.filter(({ agreement }) => agreement === 'tooFewRecordings')).toEqual(
    medians.filter((figure) => figure.recorded.length < 8),
  );
});

test('the page shows the verdicts of the command line', () => {
  const name = 'a_stop_3m1r_nt2000';
  const file = recorded(name);
  const printed = groupsOf(name, file, countedRuns(name, file))
    .flatMap((group) => compareGroup(group, 40).verdicts)
    .map(({ phase, agreement }) => [phase, agreement]);

  const shown = shownOf(name).flatMap(({ figures }) => figures);

  expect(printed).toEqual(expect.arrayContaining(shown.map((one) => [one.name, one.agreement])));
});

test('a recording that is far from the simulation does not agree', () => {
  const name = 'a_stop_3m1r_nt2000';
  const file = recorded(name);
  const runs = file.runs.map(({ phases }) => ({
    phases: { ...phases, promoted: Number(phases['promoted']) + 5000 },
  }));

  const differing = withOnly(comparedFile(name, { ...file, runs }, 8), 'differs');

  expect(differing.flatMap(({ figures }) => figures.map((one) => one.name))).toContain('promoted');
});

test('each scenario, setting and figure has its words, and no words are left over', () => {
  const wanted = ALL.flatMap(({ scenario, settings, figures }) => [
    `scenario_${scenario}`,
    ...Object.entries(settings).map(([name, value]) =>
      `set_${name}_${value}` in english ? `set_${name}_${value}` : `set_${name}`,
    ),
    ...figures.map(({ name }) => `figure_${name}`),
  ]);
  const written = Object.keys(english).filter((key) => /^(scenario|set|figure)_/.test(key));

  expect([...new Set(wanted)].sort()).toEqual(written.sort());
});

test('times have their unit, counts have none', () => {
  const names = ['reconf_sent', 'acked_behind_ms_med', 'fail_sent', 'acked_after_cut', 'MOVED'];

  expect(names.map((name) => sayValue(name, -1.234))).toEqual([
    '−1.23 ms',
    '−1.23 ms',
    '−1.23',
    '−1.23',
    '−1.23',
  ]);
});

test('a file has a row for each dot', () => {
  const [experiment] = shownOf('a_kill_3m1r_nt1000');
  const rows = dotRows(experiment as ComparedExperiment).filter(
    ([, figure]) => figure === 'promoted',
  );
  const count = (source: string): number => rows.filter((row) => row[3] === source).length;

  expect(['recorded', 'stalled', 'simulated'].map(count)).toEqual([22, 4, 40]);
});
