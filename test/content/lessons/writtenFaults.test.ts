/** A lesson file accepts the same faults and settings as a question. */
import { expect, test } from 'vitest';
import type { Lesson } from '../../../src/model/formats/lessons/Lesson.ts';
import { readLesson } from '../../../src/model/formats/lessons/readLesson.ts';
import { setupOf } from '../../../src/model/formats/lessons/setupOf.ts';
import { LessonBench } from '../../support/LessonBench.ts';

function textOf(own: object, commands: readonly string[] = ['kill A']): string {
  const waits = { event: 'fault.resume', node: 'A' };
  const steps = [
    { text: 'Begin.', actions: [{ text: 'Go', commands, solves: true }] },
    { text: 'End.', waits },
  ];
  return JSON.stringify({ name: 'mine', title: 'Mine', opensAtS: 5, steps, goal: waits, ...own });
}

function lessonOf(text: string): Lesson {
  const lesson = readLesson(text);
  if (typeof lesson === 'string') throw new Error(lesson);
  return lesson;
}

test('the later steps of an act are scheduled, beside the script', async () => {
  const script = ['# a spare node', '1 add server D', '6 Kill c/1'];
  const lesson = lessonOf(textOf({ script }, ['Freeze A for 3 s', 'kill D', 'LATENCY 2']));
  const player = new LessonBench();

  await player.solve(lesson);

  const { inputs } = player.bench.get('run.ahead', { waits: [], withinUs: 0 });
  expect(inputs.map(({ atUs, input }) => `${atUs / 1e6} ${input.type}`)).toEqual([
    '1 process.add',
    '5 node.pause',
    '5 node.kill',
    '5 network.latency',
    '6 node.kill',
    '8 node.resume',
  ]);
});

test('a world takes every name of a mode, and directives with units and old names', () => {
  const world = { kind: 'Standalone', config: { 'Min-Slaves-Max-Lag': '2 s', hz: 20 } };
  const plain = { kind: 'plain', config: { 'min-replicas-max-lag': '2', hz: '20' } };

  expect(setupOf(lessonOf(textOf({ version: 4, world })))).toEqual(
    setupOf({ name: 'mine', world: plain }),
  );
});

test.each([
  [
    { script: ['2..8 kill A'] },
    'script: a lesson needs an exact time, such as "2", not the range "2..8"',
  ],
  [{ world: { config: { timeout: 'soon' } } }, 'world: timeout takes a whole number of s'],
])('%j is refused with its cause', (own, cause) => {
  expect(readLesson(textOf(own))).toContain(cause);
});
