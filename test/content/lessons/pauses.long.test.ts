/** The picture at a lesson's pause is the moment that the step describes. */
import { beforeAll, expect, test } from 'vitest';
import { Router } from '../../../src/page/charts/cards/Router.ts';
import type { Lesson, LessonAction } from '../../../src/model/formats/lessons/Lesson.ts';
import { shownAt } from '../../../src/model/formats/lessons/stepParts.ts';
import { MOVING } from '../../../src/content/lessons/cluster/moving.ts';
import { RANKS } from '../../../src/content/lessons/cluster/ranks.ts';
import { TAKEOVER } from '../../../src/content/lessons/failover/takeover.ts';
import { WHO_DECIDES } from '../../../src/content/lessons/sentinel/whoDecides.ts';
import { withheldAt } from '../../../src/content/lessons/withheld.ts';
import { TraceList } from '../../../src/page/store/trace.ts';
import { arrangeAll, shapesOf } from '../../../src/page/views/picture/cards/arrangeCards.ts';
import type { CardsModel } from '../../../src/page/views/picture/cards/CardsModel.ts';
import { fitCard, paddingOf } from '../../../src/page/views/picture/cards/fitCard.ts';
import { placeLabels } from '../../../src/page/views/picture/cards/placeLabels.ts';
import { readCards } from '../../../src/page/views/picture/cards/readCards.ts';
import { cardNamed, fitIn, saidBy, textOf } from '../../support/cardsOf.ts';
import { LessonBench } from '../../support/LessonBench.ts';
import { wallOf } from '../../support/lessonWalk/walkLesson.ts';
import { startWords } from '../../../tools/screen/startWords.ts';

beforeAll(startWords);

async function openStep(lesson: Lesson, words: string) {
  const at = lesson.steps.findIndex(({ text }) => text.en.includes(words));
  const bench = new LessonBench();
  await bench.player.open(lesson, at, 42);
  const { state } = bench.player;
  if (state?.at !== at) throw new Error('the step was not reached');
  const { frame, run } = wallOf(bench, state);
  const trace = new TraceList();
  trace.append(run.events);
  const staging = { shown: shownAt(lesson, at), withheld: withheldAt(state), hidesCause: false };
  const model = readCards({ ...run, ...staging, frame, trace, previousOwners: [] });
  return { player: bench.player, at, model, summary: run.summary };
}

test('the step that says that A is down shows no suspicion yet, however it is reached', async () => {
  const bench = new LessonBench();
  const { player } = bench;
  const expectStepsMoment = (): void => {
    const { state } = player;
    if (state?.at !== 1) throw new Error('the step was not reached');
    const { summary, events } = wallOf(bench, state).run;
    expect(summary.nowUs).toBe(state.facts.summary.nowUs);
    expect(events.map(({ kind }) => kind)).not.toContain('node.pfail');
  };

  await player.open(TAKEOVER, 0, 42);
  await player.act(TAKEOVER.steps[0]?.actions?.[0] as LessonAction);
  expectStepsMoment();
  await player.next();
  await player.goTo(1);
  expectStepsMoment();
  await player.open(TAKEOVER, 1, 42);
  expectStepsMoment();
});

test('the step about MOVED shows the redirect, with a slot that D now owns @costly', async () => {
  const { model, summary } = await openStep(MOVING, 'got a MOVED redirect');
  const label = model.links.find(({ kind }) => kind === 'redirect')?.label;
  const slot = Number(/^MOVED: slot (\d+)$/.exec(label ? textOf(label) : '')?.[1]);

  const range = summary.slots?.ranges.find(({ first, last }) => first <= slot && slot <= last);
  expect(summary.nodes[range?.owner ?? -1]?.name).toBe('D');
});

test('the step about choosing a replica shows priorities and offsets, until one press continues @costly', async () => {
  const { model, player, at } = await openStep(WHO_DECIDES, 'best priority');
  for (const name of ['A/1', 'A/2'])
    expect(saidBy(model, name).join()).toMatch(/priority 100, offset \d/);

  await player.next();

  expect(player.state?.at).toBe(at + 1);
});

test('the step about comparing offsets shows both replicas before the election', async () => {
  const { model } = await openStep(RANKS, 'compare their offsets');

  for (const name of ['A/1', 'A/2']) expect(saidBy(model, name)[0]).toBe('Replica of A');
});

/** The room of a lesson's picture in a window of 390×844. */
const PHONE = { widthPx: 390, heightPx: 572, basePx: 14, leastPx: 12 };

function layoutOnPhone(model: CardsModel, language: string) {
  const fit = fitIn(language);
  const layout = arrangeAll(shapesOf(model, fit), PHONE).layout;
  return { fit, layout };
}

test.each(['en', 'zh-CN'])(
  'on a phone, the MOVED redirect has a label in %s @costly',
  async (language) => {
    const { model } = await openStep(MOVING, 'got a MOVED redirect');
    const { fit, layout } = layoutOnPhone(model, language);

    const labels = placeLabels(
      model.links,
      layout,
      new Router(layout, { sources: [], outlets: [], occupied: [] }),
      fit,
    );

    expect(labels.find(({ link }) => link.kind === 'redirect')?.text).toMatch(/^MOVED\D+\d+$/);
  },
);

test.each([
  ['en', /^Priority 100 Offset \d/],
  ['zh-CN', /^优先级 100 偏移量 \d/],
])('on a phone, each replica shows its priority and offset in %s', async (language, expected) => {
  const { model } = await openStep(WHO_DECIDES, 'best priority');
  const { fit, layout } = layoutOnPhone(model, language);

  for (const name of ['A/1', 'A/2']) {
    const card = cardNamed(model, name);
    const place = layout.cards.find(({ node }) => node === card.node)!;
    const width = place.width - 2 * paddingOf(place.width);
    const texts = fitCard(
      card,
      place,
      { machine: null, isStaged: true, hasMeter: false },
      fit,
    ).lines.flatMap((line) => (line.kind === 'text' ? fit.all([line.phrase], width) : []));
    expect(texts.join(' ')).toMatch(expected);
  }
});
