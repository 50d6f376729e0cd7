import { expect, test } from 'vitest';
import {
  figureOfRun,
  slotCalculatorOf,
} from '../../../../src/content/lessons/figures/figureOfRun.ts';
import { suggestedPeriod } from '../../../../src/content/lessons/figures/periodStops.ts';
import { listRunControls } from '../../../../src/content/lessons/figures/runControls.ts';
import type { SharedFigure } from '../../../../src/model/formats/figures/SharedFigure.ts';
import { unwrapOrThrow } from '../../../../src/model/formats/InputError.ts';
import {
  branchOf,
  lessonContents,
} from '../../../../src/model/formats/lessons/recordedBranches.ts';
import { withPlaceholders } from '../../../../src/model/formats/secrets/withPlaceholders.ts';
import { expandSetup } from '../../../../src/model/formats/setup/expandSetup.ts';
import { SENTINEL_SETUP } from '../../../../src/model/formats/setup/sentinelSetup.ts';
import type { RunPosition } from '../../../../src/model/protocol/RunPosition.ts';
import type { TimedInput } from '../../../../src/model/protocol/WorldInput.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';
import { Workspace } from '../../../../src/page/store/session/session.ts';
import { LocalHost } from '../../../../tools/build/site/LocalHost.ts';
import { RUN, text } from '../../../support/recordedLesson.ts';
import { captionsOf, playShared, throughLink } from './playShared.ts';

const TITLE = text('A failover');

async function figureOf(run: RunPosition, name: string | null): Promise<SharedFigure> {
  const workspace = new Workspace();
  void connectHost(workspace, new LocalHost());
  await workspace.ask('run.open', { ...run, atUs: 0 });
  const period = suggestedPeriod(unwrapOrThrow(await workspace.ask('run.moments', run)));
  const control = listRunControls(run).find((one) => one.name === name) ?? null;
  expect(control?.name ?? null).toBe(name);
  const choices = { title: TITLE, period, shows: ['writes'], chart: null, control };
  return figureOfRun(workspace.ask, run, choices);
}

function command(atUs: number, ...argv: string[]): TimedInput {
  return { atUs, input: { type: 'console.command', console: 0, node: 0, argv, follow: false } };
}

test('a failover has five steps, and the figure leaves out what the author did afterwards', async () => {
  const later: TimedInput = { atUs: 11_000_000, input: { type: 'node.kill', node: 1 } };
  const figure = await figureOf({ ...RUN, inputs: [...RUN.inputs, later] }, null);
  const [steps] = await playShared(figure);

  expect(figure.labels.map((label) => label?.en)).toEqual([
    'Start',
    'Fault',
    'Agreement',
    'Promotion',
    'Recovery',
  ]);
  expect(captionsOf(steps)[3]).toBe('A/1 is promoted to master in place of A.');
  expect(branchOf(figure.lessons[0])?.inputs).toEqual(RUN.inputs);
});

test.each([
  ['cluster-node-timeout', RUN],
  ['down-after-milliseconds', { ...RUN, setup: expandSetup(SENTINEL_SETUP), atUs: 20_000_000 }],
])('each value of %s shows its own failover, also after the end of the run', async (name, run) => {
  const figure = await figureOf(run, name);
  const values = await playShared(figure);

  for (const [at, steps] of values.entries()) {
    const timeoutUs = 1_000 * Number.parseInt(figure.setting?.values[at]?.en ?? '');
    const promotion = steps.find(({ state }) => state.lesson.moment?.kind === 'promotion');
    const tookUs = (promotion?.facts.summary.nowUs ?? 0) - 4_000_000;
    expect(tookUs).toBeGreaterThan(timeoutUs);
    expect(tookUs).toBeLessThan(1.5 * timeoutUs + 3_000_000);
    expect(captionsOf(steps).join()).not.toMatch(/no longer happens|[a-z]\.[a-z]|[{}]/);
  }
});

test('the replication delay replaces the author’s, and only a run with lost writes reports them @costly', async () => {
  const delay: TimedInput = {
    atUs: 1_000_000,
    input: { type: 'replication.delay', delayUs: 300_000 },
  };
  const figure = await figureOf({ ...RUN, inputs: [delay, ...RUN.inputs] }, 'replication-delay');
  const [none = '', ...delayed] = (await playShared(figure)).map((one) => captionsOf(one).join());
  const losses = delayed.map((one) => Number(/(\d+) acknowledged writes are lost/.exec(one)?.[1]));

  expect(figure.setting?.values[figure.setting.initial]?.en).toBe('300 ms');
  expect(none).toMatch(/Acknowledged writes lost so far: 0\.$/);
  expect(losses).toEqual([...new Set(losses.filter((one) => one > 0))].toSorted((a, b) => a - b));
});

test('a value with which no replica is promoted says so @costly', async () => {
  const inputs: TimedInput[] = [
    { atUs: 4_000_000, input: { type: 'node.pause', node: 0 } },
    { atUs: 10_000_000, input: { type: 'node.resume', node: 0 } },
  ];
  const values = await playShared(await figureOf({ ...RUN, inputs }, 'cluster-node-timeout'));

  expect(captionsOf(values[0]).join()).toContain('is promoted');
  expect(captionsOf(values.at(-1)).join()).not.toContain('is promoted');
  expect(captionsOf(values.at(-1)).at(-1)).toContain('Completed failovers so far: 0.');
});

test('a setting that a command changes is no control, because its value would be untrue', () => {
  const namesOf = (inputs: readonly TimedInput[]): readonly string[] =>
    listRunControls({ ...RUN, inputs }).map(({ name }) => name);

  expect(namesOf([])).toEqual([
    'cluster-node-timeout',
    'replication-delay',
    'min-replicas-to-write',
    'appendonly',
    'server',
  ]);
  expect(namesOf([command(1, 'CONFIG', 'SET', 'APPENDONLY', 'yes')])).not.toContain('appendonly');
});

test('the run of every value has the placeholders of the passwords', async () => {
  const password = 'Tr0ub4dor-horse';
  const setup = { ...RUN.setup, config: { ...RUN.setup.config, masterauth: password } };
  const inputs = [command(3_000_000, 'CONFIG', 'SET', 'masterauth', password), ...RUN.inputs];
  const masked = withPlaceholders({ ...RUN, setup, inputs }).data;
  const { lessons } = await throughLink(await figureOf(masked, 'min-replicas-to-write'));

  expect(lessons).toHaveLength(2);
  for (const lesson of lessons) {
    expect(JSON.stringify(lessonContents(lesson))).not.toContain(password);
    expect(branchOf(lesson)?.setup.config['masterauth']).toMatch(/^x+1$/);
  }
});

test('the slot calculator has the owners of the time at which it was made', async () => {
  const [[step] = []] = await playShared(slotCalculatorOf(RUN, TITLE));
  const { slots, nodes = [] } = step?.facts.summary ?? {};

  expect(slots?.ranges.map(({ owner }) => nodes[owner]?.name)).toEqual(['A/1', 'B', 'C']);
});
