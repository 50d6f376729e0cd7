import { beforeAll, expect, test } from 'vitest';
import { translatorFor } from '../../../../src/text/i18n/translate.ts';
import type { RunSummary } from '../../../../src/model/protocol/Summary.ts';
import { AUTOMATIC } from '../../../../src/page/views/timeline/camera.ts';
import { readTimeline } from '../../../../src/page/views/timeline/readTimeline.ts';
import { ObservedRun } from '../../../support/observedRun.ts';
import { openOnPage, partition } from '../../../support/overviewOf.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { workspace } from '../../../support/workspace.ts';

beforeAll(startWords);

/** Reports whether the timeline marks a loss in the first shard's row, and on its axis. */
function findLossMarks(summary: RunSummary): {
  row: boolean | undefined;
  axis: boolean | undefined;
} {
  const timeline = readTimeline(workspace.session, summary, {
    t: translatorFor('en'),
    choice: AUTOMATIC,
    isNarrow: false,
    cursorUs: summary.nowUs,
  });
  return {
    row: timeline?.requests[0]?.spans.some(({ look }) => look === 'loss'),
    axis: timeline?.marks.some(({ label }) => label === 'Writes lost'),
  };
}

test('the timeline marks a past loss only while writes are lost, and a later loss after a rewind', () => {
  const run = new ObservedRun()
    .to(3_000)
    .give(partition([0]))
    .to(12_000);
  const beforeLoss = run.summary;
  const [afterLoss] = openOnPage(run.give({ type: 'link.heal', fault: 'all' }).to(25_000));
  const recovered = { ...afterLoss, ledger: { ...afterLoss.ledger, lost: 0 } };

  expect(findLossMarks(afterLoss)).toEqual({ row: true, axis: true });
  expect(findLossMarks(recovered)).toEqual({ row: false, axis: false });
  expect(beforeLoss.ledger.lost).toBe(0);
  expect(findLossMarks(beforeLoss)).toEqual({ row: true, axis: true });
});
