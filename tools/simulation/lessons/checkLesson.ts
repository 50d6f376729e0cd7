/** `npm run sim -- --lesson`: proposes a lesson from a random run, and plays it from its link. */
import type { Ask } from '../../../src/content/lessons/LessonHost.ts';
import { LessonPlayer } from '../../../src/content/lessons/LessonPlayer.ts';
import type { LessonState } from '../../../src/content/lessons/LessonState.ts';
import { positionOf, SEARCH_US } from '../../../src/content/lessons/findMoments.ts';
import { valueOf } from '../../../src/content/lessons/proposal/locateSteps.ts';
import { offerQuestions } from '../../../src/content/lessons/proposal/offerQuestions.ts';
import { proposeLesson } from '../../../src/content/lessons/proposal/proposeLesson.ts';
import { withQuestion } from '../../../src/content/lessons/proposal/withQuestion.ts';
import { must } from '../../../src/model/base/assert.ts';
import type { Lesson } from '../../../src/model/formats/lessons/Lesson.ts';
import {
  decodeLessonLink,
  encodeLessonLink,
} from '../../../src/model/formats/lessons/lessonLink.ts';
import { streamCodec } from '../../../src/model/formats/runs/streamCodec.ts';
import { findPasswords } from '../../../src/model/formats/secrets/KnownPasswords.ts';
import type { Answer, ToHost } from '../../../src/model/protocol/messages.ts';
import type { RunSetup } from '../../../src/model/protocol/RunSetup.ts';
import type { TimedInput } from '../../../src/model/protocol/WorldInput.ts';
import { describeStep } from '../../../src/page/views/learn/lesson/describeStep.ts';
import { hashWorld } from '../../../src/simulator/engine/index.ts';
import { translatorFor } from '../../../src/text/i18n/translate.ts';
import { LocalHost } from '../../build/site/LocalHost.ts';
import { RecordedRun, SPARSE_CHECKPOINT_US } from '../../screen/evidence/RecordedRun.ts';
import { differs, unless, type Judgement } from '../../screen/Judgement.ts';
import { advance } from '../advance.ts';
import type { RunFilter } from '../RunShape.ts';
import { drawStory, type DrawnStory } from './drawStory.ts';
import { judgeCaption } from './judgeCaption.ts';
import { judgeQuestion } from './judgeQuestion.ts';

export interface LessonReport {
  /** The kind of run, such as `lab`, and `branches` if the lesson has several. */
  readonly traits: readonly string[];
  readonly judgements: readonly Judgement[];
}

export async function checkLesson(
  seed: number,
  filters: readonly RunFilter[] = [],
): Promise<LessonReport> {
  return checkStory(await drawStory(seed, filters), seed);
}

/** @param seed chooses the step whose questions are checked */
export async function checkStory(story: DrawnStory, seed = 0): Promise<LessonReport> {
  const [author, reader] = [startHost(), startHost()];
  await perform(author, story);
  // The host's validation reorders fields, which changes a state's hash.
  const { setup, tree } = valueOf(await author('run.attach', null));
  const proposed = await proposeLesson(author);
  const lesson = await throughLink(proposed);
  const runs = (proposed.branches ?? []).map((packed) => {
    const recorded = outlineOf(positionOf(packed).inputs);
    const inputs = tree?.branches.find((one) => outlineOf(one.inputs) === recorded)?.inputs;
    return simulate(setup, must(inputs, 'a lesson’s branch has the inputs of one of the run’s'));
  });
  const { length } = lesson.steps;
  const judgements: Judgement[] = [
    { kind: 'steps', claim: `${length} steps`, why: unless(length <= 8, 'eight is the limit') },
  ];
  const player = playerOn(reader);
  await player.open(lesson, 0, seed);
  for (const [at, { branch = 0 }] of lesson.steps.entries()) {
    if (at > 0) await player.next();
    const state = must(
      player.state?.at === at ? player.state : null,
      `the player reaches step ${at + 1}`,
    );
    const hash = valueOf(await reader('run.hash', null));
    judgements.push(...judgeStep(state, hash, runs[branch] as RecordedRun));
  }
  const at = seed % Math.max(1, length - 2);
  for (const offered of await offerQuestions(author, proposed, at)) {
    await player.open(
      await throughLink(withQuestion(proposed, at, offered)),
      offered.reveal.at,
      seed,
    );
    const [asking, before, revealing] = [at, offered.reveal.at - 1, offered.reveal.at].map(
      (place) => must(player.places[place], 'the player reaches the revealing step').state.facts,
    );
    const run = runs[lesson.steps[at]?.branch ?? 0] as RecordedRun;
    if (asking && before && revealing)
      judgements.push(
        ...judgeQuestion({ run, offered, askedUs: asking.summary.nowUs, before, facts: revealing }),
      );
  }
  return { traits: [story.source, ...(runs.length > 1 ? ['branches'] : [])], judgements };
}

/** The host's validation may reorder the fields of an input, so only these identify a branch. */
function outlineOf(inputs: readonly TimedInput[]): string {
  return inputs
    .map(({ atUs, input }) => `${atUs} ${input.type} ${'node' in input && input.node}`)
    .join();
}

function judgeStep(state: LessonState, hash: string, run: RecordedRun): readonly Judgement[] {
  const { lesson, at, facts } = state;
  const moment = must(state.moment, `the moment of step ${at + 1} happens`);
  const atUs = moment.atUs + (lesson.steps[at]?.moment?.offsetUs ?? 0);
  const [en = '', zh = ''] = (['en', 'zh'] as const).map((language) =>
    describeStep(state, language, translatorFor(language === 'en' ? 'en' : 'zh-CN')).replaceAll(
      /[\u2066-\u2069]/g,
      '',
    ),
  );
  const world = run.worldAt(atUs);
  // The host also handles the events that an input schedules for its own microsecond.
  advance(world, atUs);
  const { distinctive } = findPasswords({ setup: run.setup, inputs: run.inputs });
  const isClean = (text: string): boolean =>
    text !== '' &&
    !/moment(?:Caption|Label)\./.test(text) &&
    !distinctive.some((one) => text.includes(one));
  return [
    {
      kind: 'hash',
      claim: `step ${at + 1} has ${hash}`,
      why: differs(hash, hashWorld(world), 'the run’s hash'),
    },
    {
      kind: 'words',
      claim: zh,
      why: unless(
        isClean(en) && isClean(zh) && /\p{Script=Han}/u.test(zh),
        'a string is missing, or a password is shown',
      ),
    },
    ...judgeCaption(en, { run, now: run.at(atUs), moment, summary: facts.summary }),
  ];
}

/** Plays each branch in turn. A later one begins where it differs, as after a rewind. */
async function perform(ask: Ask, { setup, branches, tailUs }: DrawnStory): Promise<void> {
  const endOf = (inputs: readonly TimedInput[]): number => (inputs.at(-1)?.atUs ?? 0) + tailUs;
  const [first = [], second] = branches;
  valueOf(await ask('run.open', { setup, inputs: first, atUs: endOf(first) }));
  if (second === undefined) return;
  const own = (one: readonly TimedInput[], other: readonly TimedInput[]): number =>
    one.find((timed) => !other.includes(timed))?.atUs ?? Infinity;
  const atUs = Math.min(own(first, second), own(second, first));
  valueOf(await ask('run.again', { atUs, inputs: second.filter((one) => one.atUs >= atUs) }));
  valueOf(await ask('transport.seek', { atUs: endOf(second) }));
}

/** Simulates a branch without the host, for as long as the proposal and the questions may look ahead. */
function simulate(setup: RunSetup, inputs: readonly TimedInput[]): RecordedRun {
  const run = new RecordedRun(setup);
  for (const { atUs, input } of inputs) run.runTo(atUs, SPARSE_CHECKPOINT_US).give(input);
  return run.runTo(run.nowUs + 2 * SEARCH_US, SPARSE_CHECKPOINT_US);
}

async function throughLink(lesson: Lesson): Promise<Lesson> {
  const link = valueOf(await encodeLessonLink(lesson, streamCodec));
  return valueOf(await decodeLessonLink(link, streamCodec));
}

function playerOn(ask: Ask): LessonPlayer {
  return new LessonPlayer({
    ask,
    opened: () => {},
    play: async (segments) => {
      for (const { untilUs } of segments) valueOf(await ask('transport.seek', { atUs: untilUs }));
    },
    changed: () => {},
  });
}

function startHost(): Ask {
  const host = new LocalHost();
  const waiting: ((answer: Answer<never>) => void)[] = [];
  host.onmessage = ({ data }) => {
    if (data.kind === 'answer') waiting[data.id - 1]?.(data.answer as Answer<never>);
  };
  return (name, payload) =>
    new Promise((resolve) =>
      host.postMessage({ id: waiting.push(resolve), name, payload } as ToHost),
    );
}
