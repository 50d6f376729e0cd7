import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { Router } from '../../../../../src/charts/cards/Router.ts';
import { refreshPalette } from '../../../../../src/ui/palette.ts';
import { arrangeAll, shapesOf } from '../../../../../src/views/picture/cards/arrangeCards.ts';
import type { Link } from '../../../../../src/views/picture/cards/CardsModel.ts';
import { drawMessages } from '../../../../../src/views/picture/cards/messages/drawMessages.ts';
import { messagesOf } from '../../../../../src/views/picture/cards/messages/messagesOf.ts';
import { fitIn, modelOf, scriptedRun } from '../../../../support/cardsOf.ts';
import { sceneOf } from '../../../../support/runScene.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';

beforeAll(startWords);
afterEach(() => {
  vi.unstubAllGlobals();
  refreshPalette();
});

const ROOM = { widthPx: 1440, heightPx: 540, basePx: 14, leastPx: 12 };

test('a vote in flight has a label only if its arrow has none', () => {
  // The palette reads its colours from the page.
  vi.stubGlobal('document', {
    createElement: () => ({ style: {}, remove() {} }),
    body: { append() {} },
  });
  vi.stubGlobal('getComputedStyle', () => ({ color: '', getPropertyValue: () => '' }));
  const { events } = scriptedRun('', ['4 kill A'], 10).sink;
  const wonUs = events.find(({ kind }) => kind === 'failover.won')?.atUs ?? 0;
  const run = scriptedRun('', ['4 kill A'], 5).to(Math.floor(wonUs / 125 - 1) / 8);
  const model = modelOf(run);
  const fit = fitIn();
  const layout = arrangeAll(shapesOf(model, fit), ROOM).layout;
  const labelsWith = (links: readonly Link[]): string => {
    const [scene, log] = sceneOf(run, { slowSegment: 'vote' });
    const router = new Router(layout, { sources: [], sentinels: [], occupied: [] });
    const traffic = { ...scene, layout, router, links, fit, selected: [], isMain: true };
    drawMessages(scene.context, traffic, messagesOf(traffic));
    return log.of('fillText').join();
  };

  expect(labelsWith([])).toContain(fit.t('stage.message_yes'));
  expect(labelsWith(model.links)).toBe('');
});
