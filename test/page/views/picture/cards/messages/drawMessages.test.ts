import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { Router } from '../../../../../../src/page/charts/cards/Router.ts';
import { refreshPalette } from '../../../../../../src/page/ui/palette.ts';
import {
  arrangeAll,
  shapesOf,
} from '../../../../../../src/page/views/picture/cards/arrangeCards.ts';
import type { CardLink } from '../../../../../../src/page/views/picture/cards/CardsModel.ts';
import { drawMessages } from '../../../../../../src/page/views/picture/cards/messages/drawMessages.ts';
import { messagesOf } from '../../../../../../src/page/views/picture/cards/messages/messagesOf.ts';
import { fitIn, modelOf, scriptedRun } from '../../../../../support/cardsOf.ts';
import { sceneOf } from '../../../../../support/runScene.ts';
import { startWords } from '../../../../../../tools/screen/startWords.ts';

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

const ROOM = { widthPx: 1440, heightPx: 540, basePx: 14, leastPx: 12 };

function trafficOf(run: ReturnType<typeof scriptedRun>, links: readonly CardLink[]) {
  const fit = fitIn();
  const { layout } = arrangeAll(shapesOf(modelOf(run), fit), ROOM);
  const [scene, log] = sceneOf(run, { slowSegment: 'vote' });
  const router = new Router(layout, { sources: [], outlets: [], occupied: [] });
  return { traffic: { ...scene, layout, router, links, fit, selected: [], isMain: true }, log };
}

test('a write is seen on its way to the replica, unless a partition drops it', () => {
  const isSeen = (faults: readonly string[]): boolean => {
    const run = scriptedRun('no clients', [...faults, '4 A> SET b 1'], 4);
    return Array.from({ length: 40 }, (_, step) =>
      messagesOf(trafficOf(run.to(4_000 + step / 8), []).traffic),
    )
      .flat()
      .some(({ from, to }) => from === 0 && to === 3);
  };

  expect([isSeen([]), isSeen(['4 cut A from all'])]).toEqual([true, false]);
});

test('a vote in flight has a label only if its arrow has none', () => {
  const { events } = scriptedRun('', ['4 kill A'], 10).sink;
  const wonUs = events.find(({ kind }) => kind === 'failover.won')?.atUs ?? 0;
  const run = scriptedRun('', ['4 kill A'], 5).to(Math.floor(wonUs / 125 - 1) / 8);
  const model = modelOf(run);
  const fit = fitIn();
  const labelsWith = (links: readonly CardLink[]): string => {
    const { traffic, log } = trafficOf(run, links);
    drawMessages(traffic.context, traffic, messagesOf(traffic));
    return log.of('fillText').join();
  };

  expect(labelsWith([])).toContain(fit.t('stage.message_yes'));
  expect(labelsWith(model.links)).toBe('');
});
