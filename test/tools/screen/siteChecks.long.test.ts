/** Compares the headings of the sites with the masters' replies during a partition between sites. */
import { beforeAll, expect, test } from 'vitest';
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import type { CardsModel } from '../../../src/page/views/picture/cards/CardsModel.ts';
import { say } from '../../../src/page/views/picture/cards/Phrase.ts';
import { readCards } from '../../../src/page/views/picture/cards/readCards.ts';
import { judgeCards } from '../../../tools/screen/cards/judgeCards.ts';
import { RecordedRun } from '../../../tools/screen/evidence/RecordedRun.ts';
import { openPage } from '../../../tools/screen/openPage.ts';
import { startWords } from '../../../tools/screen/startWords.ts';
import { runOf } from '../../support/pairs/pairBench.ts';
import { workspace } from '../../support/workspace.ts';

beforeAll(startWords);

test.each([
  ['sites 3', 'isolate site 1'],
  ['sites 3', 'isolate A'],
  ['mode sentinel; sites 3', 'isolate site 1'],
])(
  'with "%s", the headings are true after "%s", and a planted one is rejected',
  (settings, fault) => {
    const { setup, inputs } = runOf([`4 ${fault}`], `${settings}; rate 20`);
    const run = new RecordedRun(setup, 5 * SECOND_US).runTo(4 * SECOND_US);
    const reasonsFor = (model: CardsModel) =>
      judgeCards(model, run).flatMap(({ why }) => why ?? []);
    for (const { input } of inputs) run.give(input);

    for (const atS of [5, 7, 12])
      expect(
        reasonsFor(readCards(openPage(workspace.session, run.runTo(atS * SECOND_US)))),
      ).toEqual([]);
    const model = readCards(openPage(workspace.session, run));
    const places = model.places.map((one) => ({ ...one, heading: [say('cards.writes_mixed')] }));
    expect(reasonsFor({ ...model, places })).toHaveLength(places.length);
  },
);
