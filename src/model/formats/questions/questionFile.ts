/**
 * Reads and writes an experiment definition as a JSON file, which users may write by hand. As in a
 * run's link, the setup is stored as its differences from the default setup.
 */
import { APPLICATION_LIMITS } from '../../protocol/Application.ts';
import { withApplication } from '../settings/applicationSettings.ts';
import { isRecord } from '../../base/isRecord.ts';
import { fail, ok, type Result } from '../../base/Result.ts';
import { Checker } from '../validation/Checker.ts';
import { laterVersion, readSetup } from '../runs/packedRun.ts';
import { packSetup, unpackSetup } from '../runs/packedSetup.ts';
import type { RequestError } from '../../protocol/messages.ts';
import { ENGINE_VERSION, type RunSetup } from '../../protocol/RunSetup.ts';
import { METRIC_NAMES, metricNamed, olderMetricName, type MetricName } from './metrics.ts';
import { FACTOR_VALUES_MAX, FACTORS_MAX, factorsOf, withFactors } from './factors.ts';
import { Aliases } from '../Aliases.ts';
import { reading, shortened } from '../InputError.ts';
import { parseRelaxedJson } from '../relaxedJson.ts';
import {
  CASE_METRICS_MAX,
  CASES_MAX,
  CHOICES_MAX,
  REQUIREMENTS_MAX,
  FAULTS_MAX,
  LINE_CHARS_MAX,
  NAME_CHARS_MAX,
  SEED_MAX,
  SEEDS_MAX,
  type Case,
  type Factor,
  type Requirement,
  type Question,
} from './Question.ts';

const FORMAT = 1;
/** The names that stored questions have for these fields. */
const ALIASES = new Aliases({
  given: 'settings',
  must: 'requirements',
  figure: 'metric',
  figures: 'metrics',
});
const FIELDS = [
  'question',
  'setup',
  'application',
  'settings',
  'choices',
  'factors',
  'cases',
  'seeds',
  'firstSeed',
  'requirements',
  'worst',
];
const FACTOR_FIELDS = ['setting', 'values'];

export function packQuestion(question: Question): object {
  const { setup, ...rest } = withFactors(question, []);
  const factors = factorsOf(question);
  // The choices follow from the factors, and JSON omits an undefined field.
  const varied = factors.length > 0 && { choices: undefined, factors };
  return { question: FORMAT, ...rest, ...varied, setup: packSetup(setup) };
}

/** Whether two setups serialize identically, ignoring their seeds and scenario names. */
export function isSameDeployment(one: RunSetup, other: RunSetup): boolean {
  const written = (setup: RunSetup): string =>
    JSON.stringify(packSetup({ ...setup, seed: 0, scenario: '' }));
  return one === other || written(one) === written(other);
}

export function writeQuestionFile(question: Question): string {
  return `${JSON.stringify(packQuestion(question), null, 2)}\n`;
}

/** The question's file with the older names, from which stored shards have their fingerprint. */
export function writeWithOlderNames(question: Question): string {
  const rename = (key: string, value: unknown): unknown => {
    if (key === 'figure') return olderMetricName(String(value));
    if (key === 'figures') return (value as string[]).map(olderMetricName);
    return isRecord(value) ? ALIASES.resolve(value) : value;
  };
  return `${JSON.stringify(packQuestion(question), rename, 2)}\n`;
}

export function readQuestionFile(text: string): Result<Question, RequestError> {
  // Reject text that is not UTF-8. Windows-1252 and GBK cannot be told apart reliably, and a wrong
  // guess would garble the names.
  const foreign = text.search(/[\uDC80-\uDCFF]/u);
  if (foreign >= 0) {
    const line = text.slice(0, foreign).split('\n').length;
    const message = `Line ${line} of the question is not UTF-8. Save the file as UTF-8.`;
    return fail({ code: 'notUtf8', text: message, params: { line } });
  }
  const json = reading(() => parseRelaxedJson(text));
  if (json.ok) return readQuestion(json.value);
  return fail({ ...json.error, text: `The question is not valid JSON: ${json.error.text}.` });
}

function readQuestion(json: unknown): Result<Question, RequestError> {
  const check = new Checker();
  const given = check.record(json, 'The question');
  if (given['question'] === undefined)
    return fail({
      code: 'noQuestion',
      text: 'This is not a question file, because "question": 1 is missing.',
    });
  const format = numberIn(given['question']);
  if (typeof format === 'number' && format > FORMAT) return fail(laterVersion('format', format));
  if (format !== FORMAT)
    check.refuse('badFormat', '"question" is the format version. Write "question": 1.');
  const whole = unpackSetup(check.record(given['setup'] ?? {}, 'setup'));
  // Directives are not validated here; the engine does that when the runs start.
  const setup = readSetup({ ...whole, engineVersion: ENGINE_VERSION }, () => null);
  const rest = readFields(check, given);
  const factors = readFactors(check, given);
  if (check.error !== null) return fail(check.error);
  if (!setup.ok) return setup;
  const question = withFactors({ setup: setup.value.setup, ...rest }, factors);
  return 'application' in given ? withSource(question, given['application']) : ok(question);
}

/** @param program an application's source, as a text or a list of lines */
export function withSource(question: Question, program: unknown): Result<Question, RequestError> {
  const check = new Checker();
  const source = check.text(joinedLines(program), 'application', APPLICATION_LIMITS.sourceChars);
  if (check.error !== null) return fail(check.error);
  const { setup } = question;
  return ok({
    ...question,
    setup: { ...setup, workload: withApplication(setup.workload, source) },
  });
}

type Fields = Readonly<Record<string, unknown>>;

function readFields(check: Checker, written: Fields): Omit<Question, 'setup'> {
  const given = knownFields(check, written, FIELDS);
  const { settings = '', choices = [''], cases = [], requirements = [] } = given;
  const { seeds = 100, firstSeed = 1, worst = 0 } = given;
  const list = ALIASES.writtenIn(written, 'must');
  const depth = check.whole(numberIn(worst), 'worst', 0, 3);
  if (isEmptyList(cases) && !isEmptyList(requirements)) {
    const text = `"${list}" needs at least one entry in "cases", because requirements are not checked against the worst-case search.`;
    check.refuse('mustWithoutCases', text);
  }
  const read = check
    .list(cases, 'cases', depth > 0 ? 0 : 1, CASES_MAX)
    .map((one) => readCase(check, one));
  return {
    settings: check.text(
      joinedLines(settings),
      ALIASES.writtenIn(written, 'given'),
      LINE_CHARS_MAX,
    ),
    choices: check
      .list(choices, 'choices', 1, CHOICES_MAX)
      .map((one) => check.text(one, 'choices', LINE_CHARS_MAX)),
    cases: read,
    seeds: check.whole(numberIn(seeds), 'seeds', 1, SEEDS_MAX),
    firstSeed: check.whole(numberIn(firstSeed), 'firstSeed', 0, SEED_MAX),
    requirements: check
      .list(requirements, `"${list}"`, 0, REQUIREMENTS_MAX)
      .map((one) => readRequirement(check, one, list, read.length)),
    worst: depth,
  };
}

function readFactors(check: Checker, given: Fields): readonly Factor[] {
  const factors = check.list(given['factors'] ?? [], 'factors', 0, FACTORS_MAX);
  if (factors.length > 0 && 'choices' in given) {
    const text = 'Write either "factors" or "choices". The factors make the choices.';
    check.refuse('factorsAndChoices', text);
  }
  return factors.map((value) => {
    const { setting, values } = knownFields(check, check.record(value, 'factors'), FACTOR_FIELDS);
    return {
      setting: check.text(setting, 'factors.setting', NAME_CHARS_MAX),
      values: check
        .list(values, 'factors.values', 1, FACTOR_VALUES_MAX)
        .map((one) => (typeof one === 'number' || typeof one === 'boolean' ? String(one) : one))
        .map((one) => check.text(one, 'factors.values', NAME_CHARS_MAX)),
    };
  });
}

function readCase(check: Checker, value: unknown): Case {
  const written = check.record(value, 'cases');
  const given = knownFields(check, written, ['name', 'faults', 'metrics']);
  const metrics = `cases.${ALIASES.writtenIn(written, 'figures')}`;
  return {
    name: check.text(given['name'] ?? '', 'cases.name', NAME_CHARS_MAX),
    faults: check
      .list(
        typeof given['faults'] === 'string' ? given['faults'].split('\n') : given['faults'],
        'cases.faults',
        0,
        FAULTS_MAX,
      )
      .map((line) => check.text(line, 'cases.faults', LINE_CHARS_MAX)),
    metrics: check
      .list(given['metrics'] ?? ['longestOutageS'], metrics, 0, CASE_METRICS_MAX)
      .map((metric) => metricIn(check, metric, metrics)),
  };
}

/** @param list the name of the list of requirements in this file */
function readRequirement(check: Checker, value: unknown, list: string, cases: number): Requirement {
  const written = check.record(value, list);
  const given = knownFields(check, written, ['metric', 'atLeast', 'atMost', 'percent', 'case']);
  const { percent = 100, case: inCase = null } = given;
  const limits = readLimits(check, given, list);
  return {
    metric: metricIn(check, given['metric'], `${list}.${ALIASES.writtenIn(written, 'figure')}`),
    ...limits,
    percent: check.whole(numberIn(percent), `${list}.percent`, 1, 100),
    case: inCase === null ? null : check.whole(numberIn(inCase), `${list}.case`, 0, cases - 1),
  };
}

function readLimits(
  check: Checker,
  given: Fields,
  list: string,
): Pick<Requirement, 'atLeast' | 'atMost'> {
  const limits: { atLeast?: number; atMost?: number } = {};
  for (const name of ['atLeast', 'atMost'] as const) {
    const limit = numberIn(given[name]);
    if (typeof limit === 'number' && Number.isFinite(limit) && limit >= 0) limits[name] = limit;
    else if (name in given)
      check.refuse('badBound', `${list}.${name} must be a number, 0 or more.`);
  }
  const { atLeast = 0, atMost = Infinity } = limits;
  if (Object.keys(limits).length === 0)
    check.refuse('badBound', `${list}.atMost or ${list}.atLeast is missing.`);
  if (atLeast > atMost)
    check.refuse('badBound', `${list}.atLeast must not be greater than atMost.`);
  return limits;
}

/** Accepts a quoted number. Any other value is passed through for the caller to reject. */
function numberIn(value: unknown): unknown {
  return typeof value === 'string' && /^\s*\d+(?:\.\d+)?\s*$/.test(value) ? Number(value) : value;
}

function metricIn(check: Checker, value: unknown, field: string): MetricName {
  const found = typeof value === 'string' ? metricNamed(value) : undefined;
  return found ?? check.choice(value, field, METRIC_NAMES);
}

function joinedLines(value: unknown): unknown {
  const isLines = Array.isArray(value) && value.every((line) => typeof line === 'string');
  return isLines ? value.join('\n') : value;
}

function isEmptyList(value: unknown): boolean {
  return Array.isArray(value) && value.length === 0;
}

/**
 * Returns the fields under their current names. Unknown fields are rejected: if a misspelled
 * `requirements` field were ignored, the experiment would have no requirements and would always
 * pass in CI.
 */
function knownFields(check: Checker, written: Fields, known: readonly string[]): Fields {
  const other = Object.keys(written).find((name) => !known.includes(ALIASES.standard(name)));
  if (other !== undefined) {
    const name = shortened(other);
    const allowed = known.join(', ');
    const text = `Unknown field "${name}"; expected one of ${allowed}.`;
    check.refuse('noField', text, { name, allowed });
  }
  const conflict = ALIASES.conflictIn(written);
  if (conflict !== null) check.refuse('fieldTwice', `${conflict}.`);
  return ALIASES.resolve(written, 'standard');
}
