/** Tests that a lesson file accepts both the current and the original field names. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CLAIM_METRICS } from '../../../src/analysis/runs/claims/claimMetrics.ts';
import { contentIdOf } from '../../../src/model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../../src/model/formats/lessons/Lesson.ts';
import { placeholdersIn } from '../../../src/model/formats/lessons/placeholders.ts';
import { METRIC_NAMES, METRICS } from '../../../src/model/formats/questions/metrics.ts';
import {
  OLDER_METRIC_NAMES,
  type ClaimMetricName,
} from '../../../src/model/protocol/claims/metricNames.ts';
import { withEngine11Rules } from '../../../src/model/formats/lessons/engine11Rules.ts';
import { readLesson } from '../../../src/model/formats/lessons/readLesson.ts';
import { LESSONS } from '../../../src/content/lessons/courses.ts';
import { withStandardNames } from '../../support/withStandardNames.ts';

function readStep(step: object) {
  const steps = [{ ...('says' in step ? {} : { text: 'Now.' }), ...step }];
  const goal = { event: 'node.pfail' };
  return readLesson(JSON.stringify({ name: 'small', title: 'Small', opensAtS: 5, steps, goal }));
}

test.each(LESSONS)('$name reads the same with the standard names', (lesson) => {
  const original = JSON.stringify(lesson)
    .replaceAll('"text":', '"says":')
    .replaceAll('"prediction":', '"bet":')
    .replaceAll('"question":', '"asks":')
    .replaceAll('"actions":', '"acts":')
    .replaceAll('"commands":', '"does":')
    .replaceAll('"unjoined":', '"strangers":');
  const standard = withStandardNames(original);

  expect(readLesson(standard)).toEqual(withEngine11Rules({ script: [], ...lesson }));
  expect(readLesson(standard)).toEqual(readLesson(original));
});

test('`strangers` is renamed in the deployment of a step and of an action', () => {
  const world = { strangers: true };

  expect(readStep({ again: [], world, acts: [{ text: 'Go', world }] })).toMatchObject({
    steps: [{ world: { unjoined: true }, actions: [{ world: { unjoined: true } }] }],
  });
});

test.each([
  [{ says: 'a', text: 'b' }, 'step 1: "text" and "says"'],
  [{ acts: [], actions: [] }, 'step 1: "actions" and "acts"'],
  [{ acts: [{ does: [], commands: [] }] }, 'step 1, act 1: "commands" and "does"'],
  [{ actions: [{ says: 'a', text: 'b' }] }, 'step 1, action 1: "text" and "says"'],
  [{ bet: { asks: 'a', question: 'b' } }, 'step 1, bet: "question" and "asks"'],
  [{ bet: { options: [{ says: 'a', text: 'b' }] } }, 'step 1, option 1: "text" and "says"'],
  [{ world: { strangers: true, unjoined: true } }, 'step 1, world: "unjoined" and "strangers"'],
])('%j gives both names of a field', (step, start) => {
  expect(readStep(step)).toContain(`${start} are two names for the same field; use only`);
});

test.each([
  [{ says: 7 }, 'step 1, says must be'],
  [{ text: 7 }, 'step 1, text must be'],
  [{ bet: 1 }, 'step 1, bet must be'],
  [{ bet: { asks: 7, options: [] } }, 'step 1, asks must be'],
  [{ bet: { question: 7, options: [] } }, 'step 1, question must be'],
  [{ acts: 1 }, 'step 1, acts must be'],
  [{ actions: 1 }, 'step 1, actions must be'],
  [{ actions: [null] }, 'step 1, action 1 must be'],
  [{ acts: [{ says: 7 }] }, 'step 1, act 1, says must be'],
  [{ acts: [{ does: ['melt A'] }] }, 'step 1, act 1, does: "melt A" is not a valid fault'],
  [{ actions: [{ does: 1 }] }, 'step 1, action 1, does must be'],
  [{ actions: [{ commands: 1 }] }, 'step 1, action 1, commands must be'],
  [{ sayz: 'a' }, 'there is no field sayz, did you mean says?'],
])('the error about %j uses the spelling of the file', (step, text) => {
  expect(readStep(step)).toContain(text);
});

test('a nested metric is renamed, and a file of version 1 is migrated with either name', () => {
  const waits = { all: [{ any: [{ not: { metric: 'atRisk', atMost: 0 } }] }] };

  expect(readStep({ waits })).toHaveProperty('steps.0.waits', {
    all: [{ any: [{ not: { metric: 'unreplicatedWrites', atMost: 0 } }] }],
  });
});

test.each([
  [{ prediction: {}, bet: {} }, 'step 1: "prediction" and "bet" are two names for the same field'],
  [{ waits: { not: { metric: 'lost', figure: 'lost' } } }, '"metric" and "figure" are two names'],
  [{ predicton: {} }, 'there is no field predicton, did you mean prediction?'],
  [{ prediction: 1 }, 'step 1, prediction must be an object'],
  [{ waits: { metrik: 'lost' } }, 'there is no claim metrik, did you mean metric?'],
  [{ waits: { metric: 'outgae' } }, 'there is no metric outgae, did you mean outage?'],
])('%j is rejected', (step, text) => {
  expect(readStep(step)).toContain(text);
});

test.each([
  [
    { metric: 'outage', atMost: 1_100_000 },
    { metric: 'lastFailoverOutageS', atMost: 1.1 },
  ],
  [
    { figure: 'downtime', atLeast: 0.5 },
    { metric: 'longestOutageS', atLeast: 0.000_000_5 },
  ],
  [
    { metric: 'latency', atLeast: 250 },
    { metric: 'medianLatencyMs', atLeast: 0.25 },
  ],
  [
    { metric: 'replaced', atLeast: 2 },
    { metric: 'completedFailovers', atLeast: 2 },
  ],
])('%j means %j, and both have one content ID', (older, standard) => {
  const [one, other] = [older, standard].map((waits) => readStep({ waits }) as Lesson);

  expect(one?.steps[0]?.waits).toEqual(standard);
  expect(one && contentIdOf(one)).toBe(other && contentIdOf(other));
});

test('a placeholder may have either name of a metric', () => {
  expect(readStep({ text: '{outage} {lastFailoverOutageS}' })).toHaveProperty('name');
  expect(placeholdersIn('{outage} {longestOutageS} {reply}')).toEqual([
    'lastFailoverOutageS',
    'longestOutageS',
    'reply',
  ]);
});

test('a name that lessons and experiments share has one unit, and the reference lists every name', () => {
  const [lessons = '', experiments = ''] = ['lesson-metrics', 'experiment-results'].map((page) =>
    readFileSync(`docs/reference/${page}.md`, 'utf8'),
  );
  for (const [name, older] of Object.entries(OLDER_METRIC_NAMES))
    expect(lessons).toContain(`| \`${name}\` |${older === name ? '' : ` \`${older}\``} |`);
  for (const name of METRIC_NAMES) {
    const { unit } = METRICS[name];
    expect(experiments).toContain(`| \`${name}\` |`);
    const own = unit === 'runs' ? 'count' : unit;
    expect(name in CLAIM_METRICS ? CLAIM_METRICS[name as ClaimMetricName].unit : own).toBe(own);
  }
});
