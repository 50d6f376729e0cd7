import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { listTestFiles, planOf, repeatCommand, TITLES } from '../../scripts/test/testPlan.mjs';
import { readText } from '../support/tidy/SourceFile.ts';

const FILES = [
  'test/conformance/bridge/sentinel.test.ts',
  'test/e2e/kill.test.ts',
  'test/e2e/link.test.ts',
  'test/model/formats/runs/link.test.ts',
  'test/playback/host/live/skill.test.tsx',
  'test/analysis/runs/preview/tryRun.test.ts',
];

/** Returns the test files that these arguments select, by stage. */
function chosen(...args: string[]): Record<string, readonly string[]> {
  return Object.fromEntries(planOf(args, FILES).stages);
}

describe('npm test with arguments', () => {
  it('runs stages by their names, as a whole', () => {
    expect(chosen('unit', 'e2e')).toEqual({ unit: [], e2e: [] });
    expect(chosen('e2e/kill', 'e2e')).toEqual({ e2e: [] });
    expect(chosen('e2e', 'e2e/kill')).toEqual({ e2e: [] });
  });

  it('runs each file where it belongs', () => {
    const files = [
      'test/e2e/kill.test.ts',
      './test/model/formats/runs/link.test.ts',
      resolve('test/conformance'),
    ];

    expect(chosen(...files)).toEqual({
      conformance: ['test/conformance/bridge/sentinel.test.ts'],
      e2e: ['test/e2e/kill.test.ts'],
      unit: ['test/model/formats/runs/link.test.ts'],
    });
  });

  it('finds a file by its name without the extension, or by any unique part', () => {
    expect(chosen('kill')).toEqual({ e2e: ['test/e2e/kill.test.ts'] });
    expect(chosen('tryR', 'runs/link')).toEqual({
      unit: ['test/analysis/runs/preview/tryRun.test.ts', 'test/model/formats/runs/link.test.ts'],
    });
  });

  it('finds a file with or without the suffix of its suite', () => {
    const file = 'test/e2e/axe.slow.test.ts';
    const words = [
      file,
      'test/e2e/axe.test.ts',
      './test/e2e/axe.test.ts',
      'axe',
      'e2e/axe.test',
      'axe.slow',
    ];

    for (const word of words)
      expect(planOf([word], [file, 'test/axes.test.ts']).stages).toEqual(
        new Map([['e2e', [file]]]),
      );
  });

  it('rejects an unknown or ambiguous name, and lists the choices', () => {
    expect(() => chosen('nonsense')).toThrow(
      'no test file is called nonsense; there are also unit',
    );
    expect(() => chosen('link')).toThrow(
      'link may be any of 2 files:\n  test/e2e/link.test.ts\n  test/model/formats/runs/link.test.ts',
    );
    expect(() => chosen('-t', 'a test')).toThrow('-t also needs the file');
    expect(() => chosen('kill', '-t')).toThrow('-t needs a value');
  });
});

describe('the suites', () => {
  const isCostly = (file: string) => TITLES.costly?.test(readText(file));

  it('are chosen by flags', () => {
    const plans = [
      [],
      ['--gate'],
      ['--costly'],
      ['--full', '--no-skips'],
      ['--full', '--slow'],
    ].map((args) => planOf(args, FILES));

    expect(plans.map(({ suite }) => suite)).toEqual(['quick', 'gate', 'costly', 'full', 'slow']);
    expect(plans.map(({ allowsSkips }) => allowsSkips)).toEqual([true, true, true, false, true]);
  });

  it('can be split into stages, if the suite is the full one', () => {
    const plans = [['--full', 'e2e'], ['--full', 'e2e/kill'], ['e2e']].map((args) =>
      planOf(args, FILES),
    );

    expect(plans.map(({ isSelection }) => isSelection)).toEqual([false, true, true]);
  });

  it('keep the tests of the releases and of the package in the gate', () => {
    const promises = listTestFiles().filter(
      (file) => /released|\/package\./.test(file) || /regression (seed|run)\b/.test(readText(file)),
    );

    expect(promises.length).toBeGreaterThan(10);
    expect(promises.filter((file) => file.includes('.slow.'))).toEqual([]);
    // The gate's browser opens only the first link of each release.
    expect(promises.filter(isCostly)).toEqual(['test/e2e/released.test.ts']);
  });

  it('have costly tests only in the files that the costly suite runs', () => {
    const inSuite = /\.long\.test\.|^test\/(scripts\/|e2e\/\w+\.test\.)/;

    expect(listTestFiles().filter((file) => isCostly(file) && !inSuite.test(file))).toEqual([]);
  });

  it('leave other browsers, the memory test and random searches to the nightly job', () => {
    const files = [
      'e2e/browsers',
      'e2e/manyRunsMemory',
      'simulation/largeClusters',
      'conformance/differ',
    ].map((name) => `test/${name}.slow.test.ts`);

    expect(listTestFiles()).toEqual(expect.arrayContaining(files));
  });
});

describe('the command that repeats a test', () => {
  it.skipIf(process.platform === 'win32')('means the same to a shell and to npm test', () => {
    const name = 'it\'s "$HOME" \\ `a` 5 % of | all';
    const [, , , ...args] = spawnSync(
      'sh',
      ['-c', `printf '%s\\n' ${repeatCommand('test/e2e/kill.test.ts', name, 'linux')}`],
      { encoding: 'utf8' },
    )
      .stdout.trim()
      .split('\n');

    expect(planOf(args, FILES)).toEqual({
      stages: new Map([['e2e', ['test/e2e/kill.test.ts']]]),
      name,
      suite: 'quick',
      isSelection: true,
      allowsSkips: true,
    });
  });
});

it.each([
  ["a node's card", `npm test -- a.test.ts "--test=a node's card"`],
  ['100% of "writes"', 'npm test -- a.test.ts'],
])('on Windows, the test %s is repeated with %s', (name, command) => {
  expect(repeatCommand('a.test.ts', name, 'win32')).toBe(command);
});
