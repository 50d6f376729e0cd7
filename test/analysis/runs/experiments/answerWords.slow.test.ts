/**
 * Tests how an experiment's answer is worded, and that the wording can be parsed as input again.
 */
import { expect, test } from 'vitest';
import { assembleEngine } from '../../../../src/simulator/engine/assemble.ts';
import { readDirective } from '../../../../src/simulator/engine/observers/inspector/readDirective.ts';
import { tablesNamed } from '../../../../src/simulator/engine/server/tables.ts';
import { addStrings, translatorFor } from '../../../../src/text/i18n/translate.ts';
import { directivesOf } from '../../../../src/model/formats/settings/directivesOf.ts';
import { INITIAL_VALUES } from '../../../../src/model/formats/settings/initialValues.table.ts';
import { planExperiment } from '../../../../src/analysis/runs/experiments/Experiment.ts';
import { faultsOf, singleFaults } from '../../../../src/analysis/runs/experiments/searchFaults.ts';
import { readFaults } from '../../../../src/model/formats/faults/readFaults.ts';
import { readSettings } from '../../../../src/model/formats/settings/readSettings.ts';
import { builtInQuestion } from '../../../../src/analysis/runs/experiments/builtInQuestions.ts';
import { chooseSeeds, chooseTopic } from '../../../../src/page/store/manyRuns/manyRuns.ts';
import { manyRunsStore } from '../../../../src/page/store/manyRuns/manyRunsStore.ts';
import { chinese } from '../../../../src/text/sentences/manyRuns/chinese.ts';
import { english } from '../../../../src/text/sentences/manyRuns/english.ts';
import { describeAnswer } from '../../../../src/text/sentences/manyRuns/describeAnswer.ts';
import {
  describeBasis,
  describeUnwritten,
} from '../../../../src/text/sentences/manyRuns/describeBasis.ts';
import {
  captionOf,
  describeSequence,
} from '../../../../src/text/sentences/manyRuns/describeQuestion.ts';
import { answered, questionOf, DEFAULT_CLUSTER, valueOf } from '../../../support/manyRuns.ts';
import { workspace } from '../../../support/workspace.ts';

function words(language: 'en' | 'zh' = 'en') {
  addStrings(language, { runs: language === 'en' ? english : chinese });
  return translatorFor(language);
}

const setupOf = (settings: string) => readSettings(DEFAULT_CLUSTER, settings).setup;

test("the page's defaults match the engine's", () => {
  assembleEngine();
  const initial = [...tablesNamed().configs.specs.values()]
    .filter(({ name, initial: value }) => value !== '' && readDirective(name, value).kind !== 'own')
    .map(({ name, initial: value }) => [name, value]);

  expect(INITIAL_VALUES).toEqual(Object.fromEntries(initial));
});

test.each([
  ['cluster-node-timeout 15000; hz 10; save ""', ['cluster-node-timeout 15000', 'save ""']],
  ['requirepass hunter2', ['cluster-node-timeout 2000', 'requirepass ***']],
  ['mode sentinel', ['down-after-milliseconds 2000', 'quorum 2']],
  ['mode replication', []],
])('for "%s" the timeout and the non-default settings are named', (settings, lines) => {
  expect(directivesOf(setupOf(`${settings}; repl-diskless-sync-delay 5`))).toEqual(lines);
});

test.each(['en', 'zh'] as const)(
  'an answer and its charts describe their experiment: %s',
  (language) => {
    const t = words(language);
    const question = questionOf({ setup: setupOf('cluster-node-timeout 8000') });
    const filled = { ...question, settings: 'keys 700; bandwidth 50' };

    expect(describeBasis(t, question).join(' ')).toMatch(
      /300.*cluster-node-timeout 8000.*keys 100000/,
    );
    expect(describeBasis(t, filled).join(' ')).toMatch(/50 Mbit\/s.*700.*95/);
    expect(captionOf(t, question)).toContain('cluster-node-timeout 8000');
    expect(captionOf(t, question)).toContain(t('runs.captionEmpty'));
    expect(captionOf(t, filled)).not.toContain(t('runs.captionEmpty'));
  },
);

test('failed writes are compared with expected writes if all choices expect the same number', () => {
  const noteOf = (...choices: string[]) =>
    describeUnwritten(words(), valueOf(planExperiment(questionOf({ choices }))).many);

  expect(noteOf('', 'hz 20')).toContain('150 a second');
  expect(noteOf('', 'rate 20')).not.toContain('a second');
});

test('a headline names its metric, unit and choices, even for one run that never recovers', async () => {
  const experiment = await answered({ settings: 'rate 40', choices: ['replicas 0', ''] });

  const [headline, medians] = describeAnswer(words(), experiment);

  expect(headline).toBe('The clients did not recover in the run without replicas.');
  expect(medians).toMatch(
    /^Longest outage when a master is killed \(1 run\): no recovery without replicas; \d\.\d s with the current settings\.$/,
  );
});

test.each([
  ['safety', 'WAIT 1 500', /^Every requirement is met.* Failed or blocked writes when .*: [1-9]/],
  ['grow', 'keys 100', /^Slot migration time when .*: [\d.]+ s\.$/],
] as const)('the headline for %s includes its metric', async (topic, choice, headline) => {
  const question = { ...builtInQuestion(topic, DEFAULT_CLUSTER, []), choices: [choice], seeds: 1 };

  expect(describeAnswer(words(), await answered(question))[0]).toMatch(headline);
});

test.each(['en', 'zh'] as const)(
  'every fault sequence that the search prints is valid input: %s',
  (language) => {
    const setup = setupOf('sites 2');
    const read = (lines: readonly string[]) =>
      readFaults(lines, setup).map(({ line: _line, ...fault }) => fault);

    for (const fault of singleFaults(setup)) {
      const row = [fault, { ...fault, second: 6 }, { ...fault, second: 7 }];
      expect(read([`0 ${describeSequence(words(language), row)}`])).toEqual(
        read(faultsOf(row, setup).slice(0, 3)),
      );
    }
  },
);

test('choosing a built-in question keeps a seed count that the user typed, and otherwise sets its own', () => {
  workspace.session.setState({ setup: DEFAULT_CLUSTER });
  chooseTopic(workspace, 'grow');
  expect(manyRunsStore.getState().question?.seeds).toBe(5);

  chooseSeeds(workspace, { seeds: 10 });
  chooseSeeds(workspace, { firstSeed: 7 });
  chooseTopic(workspace, 'timeout');

  expect(manyRunsStore.getState().question).toMatchObject({ seeds: 10, firstSeed: 7 });
  manyRunsStore.setState(manyRunsStore.getInitialState(), true);
});

test('the question about servers compares their outages, and the caption names all three', async () => {
  const full = builtInQuestion('servers', DEFAULT_CLUSTER, []);
  const question = { ...full, cases: full.cases.slice(0, 1), seeds: 3 };
  const experiment = await answered(question);
  const totalOf = (choice: number) =>
    experiment.many.values(choice, 0, 'longestOutageS').reduce((sum, seconds) => sum + seconds, 0);

  expect(describeAnswer(words(), experiment)[0]).toMatch(/^Longest outage .*with Valkey 9\.1/);
  expect(totalOf(2)).toBeLessThan(totalOf(1));
  expect(captionOf(words(), question)).toContain('Redis 7.0.15, Redis 8.8.0, Valkey 9.1.0');
});

test('the basis says which profile simulates another version', () => {
  const basis = describeBasis(words(), questionOf({ settings: 'server Valkey 9.0' })).join(' ');

  expect(basis).toContain('Valkey 9.0 is simulated as Valkey 9.1');
});
