import { posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bannedWordsIn, DETERMINISTIC } from './support/tidy/bannedWords.ts';
import { GROUPS } from './support/tidy/groups.ts';
import { circlesIn } from './support/tidy/circles.ts';
import { checkImport } from './support/tidy/importTable.ts';
import { LAB_QUESTION, labQuestionsIn } from './support/tidy/labQuestions.ts';
import { repeatedLocators } from './support/tidy/repeatedLocators.ts';
import { tooLongFile, tooLongFunctions, unwantedConstructs } from './support/tidy/shape.ts';
import { listFiles, readSources, readText } from './support/tidy/SourceFile.ts';
import { ruleIdsIn, testedIdsIn } from './support/tidy/specRules.ts';
import { collidingTypeNames } from './support/tidy/typeNames.ts';

/** Checks the project's style rules that can be automated. Each failure names its location. */
const sources = readSources(['src', 'test', 'bin', 'scripts', 'tools']);
const product = sources.filter((file) => file.path.startsWith('src/'));
const tests = sources.filter((file) => /^test\/.*\.test\.tsx?$/.test(file.path));

describe('tidy', () => {
  test('a folder imports only what the import table allows it', () => {
    const broken = product.flatMap((file) =>
      file.imports.flatMap((fact) => {
        const reason = checkImport(file.path, fact);
        return reason ? [`${file.path}: ${reason}`] : [];
      }),
    );

    expect(broken).toEqual([]);
  });

  test('only tests import from test, except that the measurements use the page objects', () => {
    const importing = sources.filter(
      ({ path, imports }) =>
        !path.startsWith('test/') &&
        imports.some(
          ({ specifier }) =>
            specifier.startsWith('.') &&
            posix.join(path, '..', specifier).startsWith('test/') &&
            !(path.startsWith('tools/measure/') && specifier.endsWith('/e2e/ui.ts')),
        ),
    );

    expect(importing.map(({ path }) => path)).toEqual([]);
  });

  test('the listing in ARCHITECTURE.md has the folders of src, and no group imports a higher one', () => {
    const groups = Object.keys(GROUPS);
    const rank = (path: string) => groups.indexOf(path.split('/')[1] ?? '');
    const folders = Object.entries(GROUPS).flatMap(([group, inner]) =>
      inner.map((one) => `${group}/${one}`),
    );
    const rows = [...readText('ARCHITECTURE.md').matchAll(/^[├└]─ (\w+)\/ +((?:\w+ {2})+)/gm)];
    const upward = product.flatMap(({ path, imports }) =>
      imports
        .filter(
          ({ specifier }) =>
            specifier.startsWith('.') && rank(posix.join(path, '..', specifier)) > rank(path),
        )
        .map(({ specifier }) => `${path}: ${specifier}`),
    );

    expect(
      new Set(listFiles(['src']).map((path) => path.split('/').slice(1, 3).join('/'))),
    ).toEqual(new Set(folders));
    expect(rows.toReversed().map(([, group, inner]) => [group, inner?.trim().split(/ +/)])).toEqual(
      Object.entries(GROUPS),
    );
    expect(upward).toEqual([]);
  });

  test('there are no import cycles', () => {
    expect(circlesIn(sources.filter(({ path }) => /^(?:src|tools)\//.test(path)))).toEqual([]);
  });

  test('each exported type name has one meaning', () => {
    expect(collidingTypeNames(product)).toEqual([]);
  });

  test('deterministic folders use no wall clock, randomness, locale or asynchrony', () => {
    const pure = product.filter((file) =>
      DETERMINISTIC.some((at) => file.path.startsWith(`${at}/`)),
    );

    expect(pure.flatMap(bannedWordsIn)).toEqual([]);
  });

  test("only deployment.ts inspects a process's kind", () => {
    // These files may compare process kinds directly, because their dispatch tables have a fast
    // path for the most common kind.
    const tables = ['src/simulator/engine/server/kit.ts', 'src/simulator/engine/kernel/Process.ts'];
    const asked = /\bkind [!=]== '(server|sentinel|outside)'/;
    const broken = product.filter(
      // A Sentinel's records of other instances have their own `kind` field.
      ({ path, text }) => !path.startsWith('src/simulator/engine/sentinel/') && asked.test(text),
    );

    expect(broken.map(({ path }) => path)).toEqual([
      'src/model/protocol/deployment.ts',
      ...tables.toSorted(),
    ]);
  });

  test('the engine and the analysis ask for a rule, never for a server by its name', () => {
    const named = /'(redis|valkey)-\d+\.\d+'/;
    const broken = product.filter(
      ({ path, text }) =>
        /^src\/(simulator\/(engine|lab)|analysis\/runs)\//.test(path) && named.test(text),
    );

    expect(broken.map(({ path }) => path)).toEqual([]);
  });

  test("outside the lab's folders, at most ten files ask whether a run is a lab, all as `setup.lab`", () => {
    const asking = product
      .map((file) => ({ path: file.path, questions: labQuestionsIn(file) }))
      .filter(({ questions }) => questions.length > 0);
    const otherWays = asking.flatMap(({ path, questions }) =>
      questions.filter((one) => one !== LAB_QUESTION).map((one) => `${path}: ${one}`),
    );

    expect.soft(otherWays).toEqual([]);
    // A failure lists all the files.
    expect(asking.length > 10 ? asking.map(({ path }) => path) : []).toEqual([]);
  });

  test('a control that two browser tests use is located only in its page object', () => {
    expect(repeatedLocators(sources.filter(({ path }) => path.startsWith('test/e2e/')))).toEqual(
      [],
    );
  });

  test("in the simulator, only versionRules.ts reads a lab's version", () => {
    const asking = product.filter(
      ({ path, text }) => path.startsWith('src/simulator/') && text.includes('labVersion'),
    );

    expect(asking.map(({ path }) => path)).toEqual(['src/simulator/lab/versionRules.ts']);
  });

  test('time units are declared once', () => {
    const unit = /^(export )?const (S|US_PER_S|(SECOND|MINUTE|HOUR|DAY)(_US|_MS|_S)?) = /m;
    const declaring = sources.filter(
      ({ path, text }) => !path.startsWith('test/') && unit.test(text),
    );

    expect(declaring.map(({ path }) => path)).toEqual(['src/model/base/timeUnits.ts']);
  });

  test('files stay within the line limit', () => {
    expect(sources.flatMap(tooLongFile)).toEqual([]);
  });

  test('functions fit on a screen', () => {
    const checked = sources.filter((file) => !tests.includes(file));

    expect(checked.flatMap(tooLongFunctions)).toEqual([]);
  });

  test('no any, enum, default export or barrel file', () => {
    // Playwright's configuration and setup files, and vitest's reporters, must have a default export.
    const exempt = /^test\/(e2e|released)\/(playwright\.config|\w+Setup)\.ts$|Reporter\.mjs$/;
    const checked = sources.filter((file) => !exempt.test(file.path));

    expect(checked.flatMap(unwantedConstructs)).toEqual([]);
  });

  test('every source file of src/page/views is in a folder', () => {
    const loose = listFiles(['src/page/views']).filter((path) => path.split('/').length === 4);

    expect(loose).toEqual(['src/page/views/README.md']);
  });

  test('no folder has a vague name such as utils', () => {
    const vague = /\/(utils?|helpers?|common|misc|types)\//;

    expect(listFiles(['src', 'test', 'tools']).filter((path) => vague.test(path))).toEqual([]);
  });
});

describe('rules of the SPEC.md files', () => {
  const rules = listFiles(['src/simulator/engine'])
    .filter((path) => path.endsWith('/SPEC.md'))
    .flatMap((path) => ruleIdsIn(readText(path)).map((id) => ({ id, path })));

  test('each id names one rule', () => {
    const ids = rules.map((rule) => rule.id);

    expect(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
  });

  test('each rule has a test whose name starts with its id', () => {
    const tested = new Set(tests.flatMap((file) => testedIdsIn(file.text)));
    const untested = rules.filter((rule) => !tested.has(rule.id));

    expect(untested.map((rule) => `${rule.path} ${rule.id}`)).toEqual([]);
  });
});
