import * as fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import { EXERCISES } from '../../../../src/content/lessons/courses.ts';
import { signatureOf } from '../../../../src/content/lessons/editing/agreeUntil.ts';
import {
  recordEdit,
  redoEdit,
  startHistory,
  undoEdit,
} from '../../../../src/content/lessons/editing/EditHistory.ts';
import {
  chooseView,
  toggleHighlight,
} from '../../../../src/content/lessons/editing/editPicture.ts';
import {
  isDecidedByRun,
  removeQuestion,
  revealingStepOf,
  setQuestion,
} from '../../../../src/content/lessons/editing/editQuestions.ts';
import {
  addStep,
  deleteStep,
  moveStep,
  type RunPoint,
} from '../../../../src/content/lessons/editing/editSteps.ts';
import { editCaption, editText } from '../../../../src/content/lessons/editing/editText.ts';
import {
  findAnswer,
  keepsAnswers,
  locateOutline,
} from '../../../../src/content/lessons/editing/locateOutline.ts';
import {
  branchIndexOf,
  rowsOf,
  runOfStep,
  withRows,
  withStep,
  type Edited,
  type Outline,
} from '../../../../src/content/lessons/editing/Outline.ts';
import type { LessonHost } from '../../../../src/content/lessons/LessonHost.ts';
import { offerQuestions } from '../../../../src/content/lessons/proposal/offerQuestions.ts';
import { proposeLesson } from '../../../../src/content/lessons/proposal/proposeLesson.ts';
import { withQuestion } from '../../../../src/content/lessons/proposal/withQuestion.ts';
import { ok } from '../../../../src/model/base/Result.ts';
import { contentIdOf } from '../../../../src/model/formats/lessons/contentIdOf.ts';
import type { Lesson, Prediction } from '../../../../src/model/formats/lessons/Lesson.ts';
import { SUGGESTED_TEXT } from '../../../../src/model/formats/lessons/placeholders.ts';
import { readLesson } from '../../../../src/model/formats/lessons/readLesson.ts';
import { branchOf } from '../../../../src/model/formats/lessons/recordedBranches.ts';
import { setupOf } from '../../../../src/model/formats/lessons/setupOf.ts';
import { hasPart, PARTS, shownAt } from '../../../../src/model/formats/lessons/stepParts.ts';
import { writeLesson } from '../../../../src/model/formats/lessons/writeLesson.ts';
import type { RunPosition } from '../../../../src/model/protocol/RunPosition.ts';
import type { TimedInput } from '../../../../src/model/protocol/WorldInput.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { HostBench } from '../../../support/hostBench.ts';

const S = 1_000_000;
const bench = new HostBench(engineApi);
const host: LessonHost = {
  ask: async (name, payload) => bench.ask(name, payload),
  opened: () => {},
  play: async () => {},
  changed: () => {},
};

const setup = setupOf({ name: 'test', world: {} });
const kill = (node: number, atS: number): TimedInput => ({
  atUs: atS * S,
  input: { type: 'node.kill', node },
});
const RUNS = {
  original: { setup, inputs: [kill(0, 4)], atUs: 12 * S },
  extended: { setup, inputs: [kill(0, 4), kill(1, 14)], atUs: 22 * S },
  rewound: { setup, inputs: [kill(2, 5)], atUs: 12 * S },
  changed: { setup: { ...setup, seed: 7 }, inputs: [kill(0, 4)], atUs: 12 * S },
} satisfies Record<string, RunPosition>;
type RunName = keyof typeof RUNS;

const moments = new Map<RunName, RunPoint['moments']>();
const pointAt = (name: RunName, atUs: number): RunPoint => ({
  run: RUNS[name],
  moments: moments.get(name) ?? [],
  atUs: Math.min(atUs, RUNS[name].atUs),
});
const both = (text: string) => ({ en: text, zh: text });
const OWN: Prediction = {
  question: both('Why?'),
  options: [true, false].map((isTrue) => ({ text: both(String(isTrue)), isTrue })),
};
const select = (outline: Outline, at: number): Outline => ({ ...outline, at });

function accepted(edited: Edited): Outline {
  if (!edited.ok) throw new Error(edited.error);
  return edited.value;
}

let proposed: Outline;
/** Its second step asks which node takes over. */
let asking: Outline;

beforeAll(async () => {
  for (const [name, run] of Object.entries(RUNS))
    moments.set(name as RunName, bench.get('run.moments', run));
  bench.get('run.open', RUNS.original);
  const lesson = await proposeLesson(host.ask);
  proposed = await locateOutline(host, lesson, 0, 42);
  const offered = (await offerQuestions(host.ask, lesson, 1)).find(
    ({ kind }) => kind === 'successor',
  );
  asking = await locateOutline(host, withQuestion(lesson, 1, offered!), 1, 42);
});

describe('texts', () => {
  test('a translated text changes in one language, and any other in both', () => {
    expect(editText({ en: 'a', zh: '甲' }, 'zh', '乙')).toEqual({ en: 'a', zh: '乙' });
    expect(editText(both('a'), 'zh', '乙')).toEqual(both('乙'));
  });

  test('an emptied caption is suggested again', () => {
    const typed = editCaption(proposed, 'en', 'Hello {user}');
    expect(typed.lesson.steps[0]?.text).toEqual(both('Hello {user}'));
    expect(editCaption(typed, 'en', '').lesson.steps[0]?.text).toEqual(SUGGESTED_TEXT);
  });
});

describe('steps and branches', () => {
  test('a new step is stored as the nearest earlier moment and an offset', () => {
    const { lesson, at } = accepted(addStep(proposed, pointAt('original', 4.5 * S)));
    expect(at).toBe(2);
    expect(lesson.steps[at]?.moment).toEqual({
      kind: 'fault',
      subject: 'A',
      nth: 1,
      offsetUs: 0.5 * S,
    });
  });

  test('a run that extends a branch updates it', () => {
    const { lesson } = accepted(addStep(proposed, pointAt('extended', 15 * S)));
    expect(lesson.branches).toHaveLength(1);
    expect(branchOf(lesson)?.inputs).toHaveLength(2);
  });

  test.each(['rewound', 'changed'] as const)(
    'a %s run gets a branch until its step is deleted',
    (name) => {
      const added = accepted(addStep(proposed, pointAt(name, 6 * S)));
      expect(added.lesson.branches).toHaveLength(2);
      expect(added.lesson.steps.at(-1)?.branch).toBe(1);
      expect(accepted(deleteStep(added)).lesson).toEqual(proposed.lesson);
    },
  );

  test('a step before the point at which a run leaves its branch stays on that branch', () => {
    const { lesson } = accepted(addStep(proposed, pointAt('rewound', 2 * S)));
    expect(lesson.branches).toEqual(proposed.lesson.branches);
  });
});

describe('questions', () => {
  test('the revealing step cannot come before the answer', () => {
    const revealing = select(asking, revealingStepOf(asking.lesson.steps, 1));
    const refused = { ok: false, error: 'answerUndecided' };
    expect(moveStep(revealing, pointAt('original', 4.2 * S))).toEqual(refused);
    expect(setQuestion(asking, asking.lesson.steps[1]!.prediction!, 2)).toEqual(refused);
  });

  test('the next step reveals the answer if the revealing step is deleted', async () => {
    const at = revealingStepOf(asking.lesson.steps, 1);
    const longer = accepted(addStep(asking, pointAt('original', 12 * S)));
    const deleted = accepted(deleteStep(select(longer, at)));
    expect(deleted.lesson.steps[at]?.reveals).toBe(true);
    expect((await findAnswer(host.ask, deleted, 1))?.text.en).toContain('A/1');
    expect(await keepsAnswers(host.ask, longer, deleted)).toBe(true);
  });

  test('a later revealing step is noticed if the run gives another answer there', async () => {
    const failed = { event: 'failover.won', node: 'B/1' } as const;
    const options = [failed, { not: failed }].map((isTrue) => ({ text: both('x'), isTrue }));
    const before = withStep(asking, (step) => ({ ...step, prediction: { ...OWN, options } }));
    const revealing = select(before, revealingStepOf(before.lesson.steps, 1));
    const after = accepted(moveStep(revealing, pointAt('extended', 22 * S)));
    expect(await keepsAnswers(host.ask, before, after)).toBe(false);
  });
});

describe('a scripted lesson', () => {
  test.each(EXERCISES.map((lesson) => [lesson.name, lesson] as const))(
    '%s keeps its content ID when it is opened and saved',
    (_name, lesson) => {
      const opened = readLesson(writeLesson(lesson, 0)) as Lesson;
      const saved = withRows(opened, rowsOf({ lesson: opened, timings: [], at: 0 }), 0).lesson;
      expect(saved).toEqual(opened);
      expect(contentIdOf(readLesson(writeLesson(saved)) as Lesson)).toBe(contentIdOf(lesson));
    },
  );

  const SCRIPTED = readLesson(`{ "version": 2, "name": "x", "title": "X", "opensAtS": 4,
    "steps": [
      { "text": "Kill", "_note": "kept", "shows": ["slots"], "actions": [{ "text": "Kill", "commands": ["kill A"] }] },
      { "text": "Won", "waits": { "event": "failover.won" } }, { "text": "End" }],
    "goal": { "event": "failover.won" } }`) as Lesson;

  test('accepts a step only within its own run, and keeps its other fields', async () => {
    const outline = await locateOutline(host, SCRIPTED, 0, 42);
    const run = outline.timings[1]!.run!;
    const point = { run, moments: bench.get('run.moments', run), atUs: 5 * S };
    const { lesson } = accepted(addStep(outline, point));
    expect(lesson.steps[0]).toEqual(SCRIPTED.steps[0]);
    expect(shownAt(lesson, 2)).toEqual(['slots']);
    const located = await locateOutline(host, readLesson(writeLesson(lesson)) as Lesson, 0, 42);
    expect(located.timings.map(({ atUs }) => atUs)).toEqual([4 * S, 5 * S, run.atUs, run.atUs]);
    expect(addStep(outline, pointAt('rewound', 6 * S))).toMatchObject({ error: 'outsideScript' });
  });

  test('keeps the steps on which later ones depend', async () => {
    const outline = await locateOutline(host, SCRIPTED, 0, 42);
    const results = [0, 1, 2].map((at) => deleteStep(select(outline, at)).ok);
    expect(results).toEqual([false, false, true]);
  });
});

describe('any sequence of edits', () => {
  type Edit = (outline: Outline) => Edited;
  const points = fc
    .tuple(fc.constantFrom(...(Object.keys(RUNS) as RunName[])), fc.integer({ min: 0, max: 44 }))
    .map(
      ([name, halves]) =>
        () =>
          pointAt(name, (halves * S) / 2),
    );
  const edits: fc.Arbitrary<Edit> = fc.oneof(
    points.map(
      (point): Edit =>
        (one) =>
          addStep(one, point()),
    ),
    points.map(
      (point): Edit =>
        (one) =>
          moveStep(one, point()),
    ),
    fc.nat(9).map(
      (at): Edit =>
        (one) =>
          setQuestion(one, OWN, at),
    ),
    fc.string().map(
      (text): Edit =>
        (one) =>
          ok(editCaption(one, 'en', text)),
    ),
    fc.constantFrom<Edit>(
      deleteStep,
      deleteStep,
      (one) => ok(removeQuestion(one)),
      (one) => ok(chooseView(one, 'mesh')),
      (one) => ok(toggleHighlight(one, ['A', 'B'])),
    ),
  );

  /** Describes everything that the learner sees at each step. */
  function meaningsOf(outline: Outline): readonly string[] {
    return rowsOf(outline).map(({ step, atUs, shown }, at) => {
      const run = signatureOf(runOfStep(outline, at)!, atUs!);
      const parts = PARTS.filter((part) => hasPart(shown, part));
      return JSON.stringify([step.text, step.highlights, atUs, parts, run]);
    });
  }

  function expectSound({ lesson, timings }: Outline): void {
    const { steps, branches } = lesson;
    expect(readLesson(writeLesson(lesson))).toMatchObject({ steps });
    expect(new Set(steps.map(branchIndexOf)).size).toBe(branches?.length);
    for (const [at, step] of steps.entries()) {
      const isSameBranch = at > 0 && branchIndexOf(steps[at - 1]) === branchIndexOf(step);
      expect(timings[at]!.atUs).toBeGreaterThanOrEqual(isSameBranch ? timings[at - 1]!.atUs! : 0);
      if (step.prediction === undefined) continue;
      const revealing = revealingStepOf(steps, at);
      expect(revealing).toBeGreaterThan(at);
      const decidedUs = isDecidedByRun(step.prediction) ? asking.timings[1]!.decidedUs! : 0;
      expect(timings[revealing]!.atUs).toBeGreaterThanOrEqual(decidedUs);
    }
  }

  test('gives a valid lesson, changes no other step, and can be undone @costly', async () => {
    const property = fc.property(fc.array(fc.tuple(fc.nat(), edits), { size: 'medium' }), (all) => {
      let history = startHistory(asking);
      for (const [pick, edit] of all) {
        const before = select(history.present, pick % history.present.lesson.steps.length);
        const edited = edit(before);
        if (!edited.ok) continue;
        expectSound(edited.value);
        const others = meaningsOf(before).toSpliced(before.at, 1);
        expect(meaningsOf(edited.value)).toEqual(expect.arrayContaining(others));
        history = recordEdit(history, edited.value);
      }
      const last = history.present;
      while (history.past.length > 0) history = undoEdit(history);
      expect(history.present).toBe(asking);
      while (history.future.length > 0) history = redoEdit(history);
      expect(history.present).toBe(last);
    });
    await fc.assert(property, { numRuns: 100 });
  });
});
