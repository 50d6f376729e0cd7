import { expect, test } from 'vitest';
import { unwrapOrThrow } from '../../../../../src/model/formats/InputError.ts';
import { expandSetup } from '../../../../../src/model/formats/setup/expandSetup.ts';
import { SENTINEL_SETUP } from '../../../../../src/model/formats/setup/sentinelSetup.ts';
import type { RunPosition } from '../../../../../src/model/protocol/RunPosition.ts';
import { measureFigure } from '../../../../../src/page/site/embed/measureFigure.ts';
import { FigureRun, STEPWISE } from '../../../../../src/page/site/figure/FigureRun.ts';
import { prepareCards } from '../../../../../src/page/site/figure/prepareCards.ts';
import { connectHost } from '../../../../../src/page/store/session/connectHost.ts';
import { Workspace } from '../../../../../src/page/store/session/session.ts';
import {
  figureOfDraft,
  firstDraft,
  listPictures,
  type FigureSource,
} from '../../../../../src/page/views/dialogs/share/figure/runFigureDraft.ts';
import { LocalHost } from '../../../../../tools/build/site/LocalHost.ts';
import { throughLink } from '../../../../content/lessons/figures/playShared.ts';
import { RUN } from '../../../../support/recordedLesson.ts';

const workspace = new Workspace();
void connectHost(workspace, new LocalHost());

async function sourceOf(run: RunPosition): Promise<FigureSource> {
  const { summary } = unwrapOrThrow(await workspace.ask('run.open', run));
  const moments = unwrapOrThrow(await workspace.ask('run.moments', null));
  return { run, nowUs: run.atUs, moments, summary };
}

test('the figure of one shard’s failover begins with only that shard', async () => {
  const source = await sourceOf({
    ...RUN,
    inputs: [{ atUs: 4_000_000, input: { type: 'node.kill', node: 1 } }],
  });
  const { lessons } = await figureOfDraft(workspace.ask, source, firstDraft(source));

  expect(lessons[0].steps[0]?.shows).toEqual(['writes', 'lag', 'opinions', 'B', 'B/1']);
});

test.each([
  ['a cluster without a fault', { ...RUN, inputs: [], atUs: 3_000_000 }, ['slotCalculator']],
  ['a Sentinel failover', { ...RUN, setup: expandSetup(SENTINEL_SETUP) }, []],
])('each picture of %s plays to its end, and fits a phone @costly', async (_, run, others) => {
  await prepareCards('en');
  const source = await sourceOf(run);
  const pictures = listPictures(source);

  expect(pictures).toEqual(['overview', 'mesh', 'backlog', 'lagChart', ...others]);
  for (const picture of pictures) {
    const draft = { ...firstDraft(source), picture };
    const figure = await throughLink(await figureOfDraft(workspace.ask, source, draft));
    const played = new FigureRun(figure, new LocalHost(), STEPWISE);
    expect(
      (await measureFigure(played, figure.lessons.keys(), figure.chart, 'en')).rooms,
    ).not.toBeNull();
  }
});
