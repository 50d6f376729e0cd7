/** Interprets the arguments of `npm test`. */
import { readdirSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { parseCommandLine } from '../../src/node/cli/arguments.mjs';
import { ROOT } from '../../bin/run.mjs';

/**
 * The tests to run. `stages` maps each selected test stage (unit, conformance or e2e) to its
 * selected files, where an empty list means all files. If no stage is selected, `suite` determines
 * the tests. Whole stages of the full suite are not a selection, so they get its seed and its builds.
 *
 * @typedef {'unit' | 'conformance' | 'e2e'} Stage
 * @typedef {'quick' | 'gate' | 'costly' | 'slow' | 'full'} Suite
 * @typedef {{ stages: ReadonlyMap<Stage, readonly string[]>, name: string | undefined, suite: Suite,
 *   isSelection: boolean, allowsSkips: boolean }} Plan
 */

/** @type {readonly Stage[]} */
export const STAGES = ['unit', 'e2e', 'conformance'];
/**
 * The projects of vitest.config.ts and playwright.config.ts that each suite runs.
 *
 * @type {Readonly<Record<Suite, readonly string[]>>}
 */
export const SUITES = {
  quick: ['unit', 'e2e-smoke'],
  gate: ['unit-long', 'e2e-package', 'e2e', 'conformance', 'conformance-steady'],
  costly: ['unit-long', 'e2e'],
  slow: ['unit-long', 'unit-slow', 'e2e-package', 'e2e', 'e2e-slow', 'conformance*'],
  full: ['unit*', 'e2e*', 'conformance*'],
};
/**
 * The gate and the costly suite divide the tests of their files by title.
 *
 * @type {Readonly<Partial<Record<Suite, RegExp>>>}
 */
export const TITLES = { gate: /^(?![^]*@costly)/, costly: /@costly/ };
/** Maximum number of files that are listed in the error for an ambiguous name. */
const CANDIDATES_SHOWN = 8;
/** The flags that choose a suite, in order of precedence. */
const SUITE_FLAGS = /** @type {const} */ (['gate', 'costly', 'slow', 'full']);
const OPTIONS = /** @type {const} */ ({
  test: { kind: 'text', short: 't' },
  full: { kind: 'flag' },
  slow: { kind: 'flag' },
  gate: { kind: 'flag' },
  costly: { kind: 'flag' },
  'no-skips': { kind: 'flag' },
});

/**
 * @param {readonly string[]} args stages, files, folders or parts of their names; `-t` and the name of one test
 * @param {readonly string[]} files all test files, from the project's root
 * @returns {Plan}
 * @throws an Error that says which argument is invalid
 */
export function planOf(args, files) {
  const { options, positionals: asked } = parseCommandLine(args, OPTIONS, Infinity);
  const name = options['test']?.toString();
  if (name !== undefined && asked.length === 0)
    throw new Error('-t also needs the file of the test');
  /** @type {Map<Stage, readonly string[]>} */
  const stages = new Map();
  for (const word of asked) {
    const whole = STAGES.find((stage) => stage === word);
    if (whole) stages.set(whole, []);
    else
      for (const file of filesNamed(word, files)) {
        const stage = stageOf(file);
        const before = stages.get(stage);
        // An empty file list means that the whole test stage is selected, which already includes
        // this file.
        if (before?.length !== 0) stages.set(stage, [...new Set([...(before ?? []), file])]);
      }
  }
  const suite = SUITE_FLAGS.find((flag) => options[flag]) ?? 'quick';
  const isPartOfFull =
    suite === 'full' && asked.every((word) => STAGES.some((one) => one === word));
  const isSelection = stages.size > 0 && !isPartOfFull;
  return { stages, name, suite, isSelection, allowsSkips: options['no-skips'] !== true };
}

/** @returns {string[]} the paths of all test files, relative to the project's root */
export function listTestFiles(folder = 'test') {
  return readdirSync(resolve(ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory() && entry.name !== 'node_modules') return listTestFiles(path);
    return /\.test\.tsx?$/.test(path) ? [path] : [];
  });
}

/** @param {string} file */
function withoutSuffix(file) {
  return file.replace(/\.(smoke|long|steady|slow)(?=\.test\.tsx?$)/, '');
}

/** @param {string} file */
function stageOf(file) {
  return STAGES.find((stage) => file.startsWith(`test/${stage}/`)) ?? 'unit';
}

/**
 * @param {string} word
 * @param {readonly string[]} files
 */
function filesNamed(word, files) {
  const path = relative(ROOT, resolve(ROOT, word)).replaceAll('\\', '/');
  const exact = files.filter((file) => file === path || file.startsWith(`${path}/`));
  if (exact.length > 0) return exact;
  const suffixed = files.filter((file) => withoutSuffix(file) === path);
  if (suffixed.length > 0) return suffixed;
  const whole = files.filter(
    (file) => /([^/]+)\.test\.tsx?$/.exec(withoutSuffix(file))?.[1] === word,
  );
  // A word such as `slow` must not match every file with that suffix.
  const partial = files.filter((file) => withoutSuffix(file).includes(word));
  const found =
    [whole, partial].find(({ length }) => length > 0) ??
    files.filter((file) => file.includes(word));
  if (found.length === 1) return found;
  if (found.length === 0)
    throw new Error(`no test file is called ${word}; there are also ${STAGES.join(', ')}`);
  const shown = found.slice(0, CANDIDATES_SHOWN).map((file) => `\n  ${file}`);
  const more = found.length > shown.length ? `\n  and ${found.length - shown.length} more` : '';
  throw new Error(`${word} may be any of ${found.length} files:${shown.join('')}${more}`);
}

/**
 * The command that reruns one test or one file.
 *
 * @param {string} file
 * @param {string} [name]
 * @param {NodeJS.Platform} [platform]
 */
export function repeatCommand(file, name, platform = process.platform) {
  if (platform === 'win32') return repeatOnWindows(file, name);
  return name === undefined
    ? `npm test -- ${file}`
    : `npm test -- ${file} ${name.startsWith('-') ? '--test=' : '-t '}${quoted(name)}`;
}

/**
 * Both cmd.exe and PowerShell accept double quotes, but they have no escape in common. If the name
 * would need one, the command reruns the whole file.
 *
 * @param {string} file
 * @param {string} [name]
 */
function repeatOnWindows(file, name) {
  const isQuotable = name !== undefined && !/["“”„%$`!^&|<>\\]/.test(name);
  return `npm test -- ${file}${isQuotable ? ` "--test=${name}"` : ''}`;
}

/**
 * Quotes an argument for a POSIX shell.
 *
 * @param {string} word
 */
function quoted(word) {
  return `'${word.replaceAll("'", String.raw`'\''`)}'`;
}
