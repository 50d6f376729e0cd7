/** No string, remedy or page advises a step that changes a deployment without the step's definition. */
import { expect, test } from 'vitest';
import type { Remedy } from '../../../src/model/protocol/Diagnosis.ts';
import { REMEDIES } from '../../../src/node/bridge/standardFaults/remedies.ts';
import { loadChinese } from '../../../src/page/app/strings/words.ts';
import { english as checkOnly } from '../../../src/text/sentences/check/checkStrings.ts';
import { DANGER_OF_HAZARD, dangersOf } from '../../../src/text/sentences/dangers/dangersOf.ts';
import { english } from '../../support/allEnglish.ts';
import { listUnclassified, listUndefined } from '../../support/listUndefinedSteps.ts';
import { listFiles, readText } from '../../support/tidy/SourceFile.ts';

type Tables = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** These strings describe a measurement or a command, and advise nothing. */
const DESCRIPTIONS = /^(?:accuracy|dangers)\./;
/** The code that shows these strings appends the definition, from `dangersOf` or from a fact's `danger`. */
const DEFINED_BY_CALLER =
  /\.fixRestart(?:Empty|Repaired)$|^diagnosis\.(?:meet|closeSlots|reattach)$/;
/** These labels of the simulation's own controls and states have room for only a few words. */
const LABELS = /^(?:setup\.strangers|headline\.offerMeet)$/;

const ENGLISH: Tables = { ...english, check: checkOnly, forEachFault: REMEDIES };
const chinese: Tables = await loadChinese();
const LANGUAGES = [
  ['en', ENGLISH],
  ['zh', chinese],
] as const;

function listStrings(tables: Tables) {
  return Object.entries(tables).flatMap(([part, strings]) =>
    Object.entries(strings)
      .map(([name, text]) => ({ key: `${part}.${name}`, text, inEnglish: ENGLISH[part]?.[name] }))
      .filter(({ key }) => !DESCRIPTIONS.test(key)),
  );
}

test('a step without its definition is noticed', () => {
  const { dangers } = english;
  const find = (text: string) => listUndefined(text, text, dangers);

  expect(find('Run FLUSHALL.')).toEqual(['flush']);
  expect(find(`Run FLUSHALL. ${dangers.flushRisk}`)).toEqual(['flush']);
  expect(find(`Do not run FLUSHALL. ${dangers.flushRisk}`)).toEqual([]);
  expect(find('For durability, set appendonly yes.')).toEqual(['enableAof']);
  expect(find('A was promoted by CLUSTER FAILOVER.')).toEqual([]);
  expect(listUnclassified('Then run CLUSTER BUMPEPOCH on A.')).toEqual(['CLUSTER BUMPEPOCH']);
});

test.each(LANGUAGES)('each string that advises a step includes its definition (%s)', (_, all) => {
  const faults = listStrings(all).flatMap(({ key, text, inEnglish = '' }) => {
    const isExempt =
      DEFINED_BY_CALLER.test(key) ||
      LABELS.test(key) ||
      key.replace('headline.fix_', '') in DANGER_OF_HAZARD;
    const steps: readonly string[] = isExempt
      ? []
      : listUndefined(text, inEnglish, all['dangers']!);
    return steps.map((step) => `${key}: ${step}`);
  });

  expect(faults).toEqual([]);
});

test('each command that a string advises belongs to a step, or is known to be harmless', () => {
  const faults = listStrings(ENGLISH).flatMap(({ key, text }) =>
    listUnclassified(text).map((command) => `${key}: ${command}`),
  );

  expect(faults).toEqual([]);
});

/** A runbook is read from its beginning, whereas a link may lead to any other section. */
function readSections(path: string): readonly string[] {
  const text = readText(path).replaceAll('`', '').replaceAll("'", '’');
  return path.includes('/runbook-') ? [text] : text.split(/^(?=##+ )/m);
}

test.each(LANGUAGES)('each section of the guide does so too (%s)', (language, all) => {
  const faults = listFiles([`guide/${language}`]).flatMap((path) => {
    const inEnglish = readSections(path.replace('/zh/', '/en/'));
    return readSections(path).flatMap((section, at) => {
      // A runbook states its own conditions, and `test/conformance/runbooks` performs it.
      const advice = /\brunbook-/.test(path + section) ? '' : (inEnglish[at] ?? '');
      const steps = listUndefined(section, advice, all['dangers']!);
      return steps.map((step) => `${path}, ${section.split('\n')[0]}: ${step}`);
    });
  });

  expect(faults).toEqual([]);
});

test('the dangerous steps of a remedy include those of both its parts', () => {
  const restart = { nodes: [0], server: 'redis-7.0', repairsConfig: false } as const;
  const remedy: Remedy = {
    kind: 'sequence',
    first: { kind: 'command', line: 'CLUSTER FAILOVER TAKEOVER', nodes: [1] },
    second: { kind: 'restartAs', ...restart, deletesData: true },
  };

  expect(dangersOf(remedy)).toEqual(['takeover', 'restartWithoutData']);
  expect(dangersOf({ kind: 'set', name: 'appendonly', value: 'yes' })).toEqual(['enableAof']);
  expect(dangersOf({ kind: 'command', line: 'CLIENT UNPAUSE', nodes: [1] })).toEqual([]);
});
