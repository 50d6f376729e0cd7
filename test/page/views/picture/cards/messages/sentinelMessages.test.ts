import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { overlaps, type Box } from '../../../../../../src/page/charts/cards/Box.ts';
import type { Room } from '../../../../../../src/page/charts/lanes/layoutLanes.ts';
import { Router } from '../../../../../../src/page/charts/cards/Router.ts';
import { refreshPalette } from '../../../../../../src/page/ui/palette.ts';
import {
  arrangeAll,
  shapesOf,
} from '../../../../../../src/page/views/picture/cards/arrangeCards.ts';
import { messagesOf } from '../../../../../../src/page/views/picture/cards/messages/messagesOf.ts';
import {
  arrowLabelsOf,
  placeMessageLabels,
} from '../../../../../../src/page/views/picture/cards/messages/placeMessageLabels.ts';
import { startWords } from '../../../../../../tools/screen/startWords.ts';
import { fitIn, modelOf, scriptedRun } from '../../../../../support/cardsOf.ts';
import type { ObservedRun } from '../../../../../support/observedRun.ts';
import { sceneOf } from '../../../../../support/runScene.ts';

beforeAll(startWords);
beforeEach(() => {
  // The palette reads its colours from the page.
  vi.stubGlobal('document', {
    createElement: () => ({ style: {}, remove() {} }),
    body: { append() {} },
  });
  vi.stubGlobal('getComputedStyle', () => ({ color: '', getPropertyValue: () => '' }));
});
afterEach(() => {
  vi.unstubAllGlobals();
  refreshPalette();
});

const ROOMS: Readonly<Record<string, Room>> = {
  laptop: { widthPx: 1_366, heightPx: 376, basePx: 14, leastPx: 12 },
  projector: { widthPx: 1_280, heightPx: 480, basePx: 18, leastPx: 18 },
  phone: { widthPx: 390, heightPx: 400, basePx: 14, leastPx: 12 },
};
const KILL = ['8 kill A'];

/** The labels of the messages between the Sentinels, and of their vote arrows. */
function labelsIn(run: ObservedRun, room: Room, language: string) {
  const fit = fitIn(language);
  const model = modelOf(run);
  const { layout } = arrangeAll(shapesOf(model, fit, { canAdd: true }), room);
  const router = new Router(layout, { sources: [], outlets: [], occupied: [] });
  const [scene] = sceneOf(run, { slowSegment: 'elect' });
  const traffic = { ...scene, layout, router, links: model.links, fit, selected: [], isMain: true };
  const messages = messagesOf(traffic).filter(({ isOfSentinels }) => isOfSentinels);
  const votes = arrowLabelsOf(traffic).filter(({ link }) => link.kind === 'vote');
  const boxes = [...placeMessageLabels(traffic, messages), ...votes.map(({ box }) => box)];
  return {
    texts: messages.map(({ says }) => says),
    boxes: boxes.filter((box) => box !== null),
    router,
  };
}

describe.each([3, 5])('with %i Sentinels', (count) => {
  const settings = `mode sentinel; sentinels ${count}; no clients`;
  const runAt = (event: string, laterMs: number): ObservedRun => {
    const { events } = scriptedRun(settings, KILL, 12).sink;
    const atUs = events.find(({ facts }) => facts['event'] === event)?.atUs ?? 0;
    return scriptedRun(settings, KILL, 9).to(Math.round(atUs / 125) / 8 + laterMs);
  };

  test.each([
    ['question about the master', '+sdown', 0.125, /^Is A down\?$/],
    ['vote request', '+vote-for-leader', 0, /^vote.*\?$/],
    ['vote', '+elected-leader', -1, /^$/],
  ])('each %s has a label that covers no other text', (_, event, laterMs, text) => {
    const run = runAt(event, laterMs);
    const inEnglish = (): readonly string[] => labelsIn(run, ROOMS['laptop'] as Room, 'en').texts;
    // A candidate writes its own vote to disk before it sends its requests.
    while (event === '+vote-for-leader' && inEnglish().length < count - 1 && run.world.nowUs < 11e6)
      run.to(run.world.nowUs / 1_000 + 0.125);

    expect(inEnglish()[0] ?? '').toMatch(text);
    for (const [name, room] of Object.entries(ROOMS))
      for (const language of ['en', 'zh']) {
        const { boxes, router } = labelsIn(run, room, language);
        const covers = (box: Box, at: number): boolean =>
          [...router.obstacles, ...boxes.slice(at + 1)].some((other) => overlaps(box, other));

        expect(boxes, `${name}, ${language}`).toHaveLength(count - 1);
        expect(boxes.filter(covers)).toEqual([]);
      }
  });
});
