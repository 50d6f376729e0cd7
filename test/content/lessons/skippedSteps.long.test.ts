/** A link to a late step of a recorded lesson skips the earlier steps, and shows the same as without skipping. */
import { expect, test } from 'vitest';
import type { Lesson, Step } from '../../../src/model/formats/lessons/Lesson.ts';
import { NO_MOVES, type Moves } from '../../../src/model/formats/lessons/Moves.ts';
import { packBranch } from '../../../src/model/formats/lessons/recordedBranches.ts';
import { LessonBench } from '../../support/LessonBench.ts';
import { recordedLesson, RUN, text } from '../../support/recordedLesson.ts';

const MASTERS = ['A', 'B', 'C'];
const [asking, revealing] = recordedLesson().steps as [Step, Step];
const LESSON: Lesson = {
  ...recordedLesson(),
  branches: MASTERS.map((_, node) =>
    packBranch({ ...RUN, inputs: [{ atUs: 4_000_000, input: { type: 'node.kill', node } }] }),
  ),
  steps: [
    { moment: { kind: 'start', subject: '', nth: 1 }, text: text('The run begins.') },
    ...MASTERS.flatMap((subject, branch): Step[] => [
      { ...asking, branch, moment: { kind: 'fault', subject, nth: 1 } },
      { ...revealing, branch, moment: { kind: 'promotion', subject, nth: 1 } },
    ]),
  ],
};
const LAST = LESSON.steps.length - 1;

async function openLast(skips: boolean, moves: Moves): Promise<LessonBench> {
  const played = new LessonBench();
  played.player.skipsSteps = skips;
  await played.player.open(LESSON, LAST, 42, moves);
  return played;
}

function shownBy({ player, bench }: LessonBench) {
  const { at, phase, moment, predictions, missed, facts } = player.state!;
  const events = facts.events.map(({ kind, atUs }) => [kind, atUs]);
  return { at, phase, moment, predictions, missed, events, hash: bench.get('run.hash', null) };
}

test.each([
  ['without answers', NO_MOVES, 2],
  ['with a wrong answer', { predictions: { 3: 0 }, choices: {} }, 4],
])('every step is the same on the way back, %s', async (_, moves, reached) => {
  const [skipping, passing] = [await openLast(true, moves), await openLast(false, moves)];

  expect(skipping.player.places.filter(Boolean)).toHaveLength(reached);
  for (let at = LAST; at >= 0; at--) {
    for (const { player } of [skipping, passing]) await player.goTo(at);
    expect(shownBy(skipping)).toEqual({ ...shownBy(passing), at });
  }
});
