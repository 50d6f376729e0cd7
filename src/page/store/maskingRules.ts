/** For each kind of shared data: how its passwords are replaced, and how a replay shows that nothing else changes. */
import { maskResult } from '../../content/lessons/homework/maskResult.ts';
import { replay } from '../../content/lessons/homework/replay.ts';
import type { LessonHost } from '../../content/lessons/LessonHost.ts';
import type { StudentResult } from '../../model/formats/homework/StudentResult.ts';
import type { Lesson } from '../../model/formats/lessons/Lesson.ts';
import { branchesOf } from '../../model/formats/lessons/recordedBranches.ts';
import { readLesson } from '../../model/formats/lessons/readLesson.ts';
import { writeLesson } from '../../model/formats/lessons/writeLesson.ts';
import type { Question } from '../../model/formats/questions/Question.ts';
import {
  maskLesson,
  withPlaceholders,
  type Masked,
} from '../../model/formats/secrets/withPlaceholders.ts';
import { DEFAULT_SETUP } from '../../model/formats/setup/defaultSetup.ts';
import type { PairedRun, RunPair } from '../../model/protocol/RunPair.ts';
import { isTerminalInput } from '../../model/protocol/terminal/TerminalInput.ts';

type Ask = LessonHost['ask'];

export interface MaskingRule<Data> {
  readonly mask: (data: Data) => Masked<Data>;
  /** Whether the data still does the same with its placeholders. All requests reach one idle worker. */
  readonly isSame: (original: Data, masked: Masked<Data>, ask: Ask) => Promise<boolean>;
}

type SharedRun = PairedRun & { readonly atUs?: number };

/** A run is compared at least this long after its last input, so that the input has had its effect. */
const AFTER_INPUT_US = 5_000_000;

export const RUN_RULE: MaskingRule<SharedRun> = {
  mask: withPlaceholders,
  isSame: (run, masked, ask) => areSameRuns([run], [masked.data], masked.hasChangedData, ask),
};

export const PAIR_RULE: MaskingRule<RunPair> = {
  mask: withPlaceholders,
  isSame: (pair, masked, ask) => areSameRuns(pair, masked.data, masked.hasChangedData, ask),
};

export const QUESTION_RULE: MaskingRule<Question> = {
  mask: withPlaceholders,
  // An experiment has too many runs to replay them.
  isSame: async (_, { hasChangedData }) => !hasChangedData,
};

export const LESSON_RULE: MaskingRule<Lesson> = {
  mask: maskLesson,
  async isSame(lesson, { data, hasChangedData }, ask) {
    if (typeof readLesson(writeLesson(data, 0)) === 'string') return false;
    if (lesson.branches)
      return areSameRuns(branchesOf(lesson), branchesOf(data), hasChangedData, ask);
    const play = async (one: Lesson): Promise<string> =>
      (await verdictOf({ lesson: one, seed: DEFAULT_SETUP.seed, choices: {} }, ask)) +
      JSON.stringify(await ask('run.behaviour', null));
    return (await play(lesson)) === (await play(data));
  },
};

export const LESSONS_RULE: MaskingRule<readonly Lesson[]> = {
  mask(lessons) {
    const data = lessons.map((lesson) => maskLesson(lesson).data);
    return {
      data: data.every((one, at) => one === lessons[at]) ? lessons : data,
      hasChangedData: true,
    };
  },
  async isSame(lessons, _, ask) {
    for (const lesson of lessons) {
      const masked = maskLesson(lesson);
      if (masked.data !== lesson && !(await LESSON_RULE.isSame(lesson, masked, ask))) return false;
    }
    return true;
  },
};

/** A result is the same if each of its attempts gets the same verdict. */
export function resultRule(lessons: readonly Lesson[]): MaskingRule<StudentResult> {
  return {
    mask: (result) => maskResult(result, lessons),
    async isSame({ works }, { data }, ask) {
      for (const [at, work] of works.entries()) {
        const lesson = lessons.find(({ name }) => name === work.exercise);
        const masked = data.works[at] ?? work;
        if (lesson === undefined || masked === work) continue;
        const judge = (one: typeof work): Promise<string> =>
          verdictOf({ lesson, seed: one.seed, ...movesOf(one) }, ask);
        if ((await judge(work)) !== (await judge(masked))) return false;
      }
      return true;
    },
  };
}

function movesOf(work: StudentResult['works'][number]) {
  return 'solution' in work && work.solution !== null
    ? { solution: work.solution }
    : { choices: 'choices' in work ? work.choices : {} };
}

async function verdictOf(attempt: Parameters<typeof replay>[0], ask: Ask): Promise<string> {
  const answer = await replay(attempt, ask);
  return JSON.stringify(answer.ok ? { ...answer.value, run: null } : answer.error.code);
}

/** A password that is only in settings and commands needs no replay. A shell or a program can use it in any way. */
async function areSameRuns(
  runs: readonly SharedRun[],
  masked: readonly SharedRun[],
  hasChangedData: boolean,
  ask: Ask,
): Promise<boolean> {
  for (const [at, run] of runs.entries()) {
    const hasCode =
      run.setup.workload.application !== undefined ||
      run.inputs.some(({ input }) => isTerminalInput(input) || input.type === 'workload.set');
    if (!hasChangedData && !hasCode) continue;
    const original = await behaviourOf(run, ask);
    if (original === null || original !== (await behaviourOf(masked[at] ?? run, ask))) return false;
  }
  return true;
}

async function behaviourOf(
  { setup, inputs, atUs = 0 }: SharedRun,
  ask: Ask,
): Promise<string | null> {
  const endUs = Math.max(atUs, (inputs.at(-1)?.atUs ?? 0) + AFTER_INPUT_US);
  const opened = await ask('run.open', { setup, inputs, atUs: endUs });
  const hash = opened.ok ? await ask('run.behaviour', null) : opened;
  return hash.ok ? hash.value : null;
}
