import { expect, test } from 'vitest';
import { offerQuestions } from '../../../src/content/lessons/proposal/offerQuestions.ts';
import { proposeLesson } from '../../../src/content/lessons/proposal/proposeLesson.ts';
import { withQuestion } from '../../../src/content/lessons/proposal/withQuestion.ts';
import type { Lesson } from '../../../src/model/formats/lessons/Lesson.ts';
import { readLesson } from '../../../src/model/formats/lessons/readLesson.ts';
import { writeLesson } from '../../../src/model/formats/lessons/writeLesson.ts';
import type { MomentKind } from '../../../src/model/protocol/moments/Moment.ts';
import type { RunPosition } from '../../../src/model/protocol/RunPosition.ts';
import { LessonBench } from '../../support/LessonBench.ts';
import { perform, QUICK_CLUSTER, storyOf, TWO_SITES } from '../../support/recordedStory.ts';

/** Asks each offered question at the last step of this kind, and reports the answer of the run. */
async function answersAt(story: RunPosition, kind: MomentKind): Promise<readonly string[]> {
  const { ask } = perform(story);
  const lesson = await proposeLesson(ask);
  const at = lesson.steps.findLastIndex(({ moment }) => moment?.kind === kind);
  const answers: string[] = [];
  for (const offered of await offerQuestions(ask, lesson, at)) {
    const asking = readLesson(writeLesson(withQuestion(lesson, at, offered))) as Lesson;
    const { correctOptions } = await new LessonBench().solve(asking);
    const { question, options } = offered.prediction;
    const texts = options.map(({ text }) =>
      text.en === correctOptions[at]?.text.en ? `[${text.en}]` : text.en,
    );
    const reveals = asking.steps.filter((step) => step.reveals).map(({ moment }) => moment?.kind);
    answers.push(`${question.en} ${texts.join(' | ')} at ${reveals.join()}`);
  }
  return answers;
}

const PARTITION = storyOf(TWO_SITES.world, TWO_SITES.script, 20);

test('the run answers every kind of question after a write on the minority side', async () => {
  expect(await answersAt(PARTITION, 'command')).toMatchInlineSnapshot(`
    [
      "Which node takes over from B? A | [B/1] | No node at promotion",
      "Does the write “SET name Grace” survive? Yes, it is kept | [No, it is lost] at loss",
      "Do all acknowledged writes survive? Yes, all are kept | [No, some are lost] at loss",
      "Does the cluster stay up? Yes, no node goes into CLUSTERDOWN | [No, a node goes into CLUSTERDOWN] at suspicion",
      "For how long do writes fail, in the longest outage? Under 1 s, or not at all | [1 to 5 s] | 5 to 20 s | 20 s or more at recovery",
    ]
  `);
});

test('a question whose answer is already visible is not offered @costly', async () => {
  expect(await answersAt(PARTITION, 'promotion')).toMatchInlineSnapshot(`
    [
      "Which node takes over from D? A | [D/1] | No node at promotion",
      "Does the write “SET name Grace” survive? Yes, it is kept | [No, it is lost] at loss",
      "Do all acknowledged writes survive? Yes, all are kept | [No, some are lost] at loss",
      "For how long do writes fail, in the longest outage? Under 1 s, or not at all | [1 to 5 s] | 5 to 20 s | 20 s or more at recovery",
    ]
  `);
  expect(await answersAt(PARTITION, 'loss')).toEqual([]);
});

test('the election reveals the successor, because it names the candidate @costly', async () => {
  const story = storyOf(
    { ...QUICK_CLUSTER, replicas: 2 },
    ['4 A> -c SET name Ada', '5 kill B'],
    12,
  );

  expect(await answersAt(story, 'fault')).toMatchInlineSnapshot(`
    [
      "Which node takes over from B? A | [B/1] | B/2 | No node at election",
      "Does the write “SET name Ada” survive? [Yes, it is kept] | No, it is lost at promotion",
      "Do all acknowledged writes survive? [Yes, all are kept] | No, some are lost at recovery",
      "Does the cluster stay up? Yes, no node goes into CLUSTERDOWN | [No, a node goes into CLUSTERDOWN] at fail",
      "For how long do writes fail, in the longest outage? Under 1 s, or not at all | [1 to 5 s] | 5 to 20 s | 20 s or more at recovery",
    ]
  `);
});

test('no node takes over without a majority of the Sentinels @costly', async () => {
  const story = storyOf({ kind: 'watched' }, ['5 kill S1', '5 kill S2', '6 kill A'], 20);

  expect(await answersAt(story, 'fault')).toMatchInlineSnapshot(`
    [
      "Which node takes over from A? A/1 | A/2 | [No node] at suspicion",
      "Do all acknowledged writes survive? [Yes, all are kept] | No, some are lost at suspicion",
      "For how long do writes fail, in the longest outage? Under 1 s, or not at all | 1 to 5 s | 5 to 20 s | [20 s or more] at suspicion",
    ]
  `);
});

test('no question is offered while another one is open @costly', async () => {
  const { ask } = perform(PARTITION);
  const lesson = await proposeLesson(ask);
  const offered = await offerQuestions(ask, lesson, 0);
  const loss = offered.find(({ kind }) => kind === 'clientWrites');

  expect(await offerQuestions(ask, withQuestion(lesson, 0, loss as never), 1)).toEqual([]);
});
