/** Falsifies the engine's marks, and expects the simulation loop's checks to reject each change. */
import { describe, expect, test } from 'vitest';
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import type { Marks } from '../../../src/model/protocol/Marks.ts';
import { readCards } from '../../../src/page/views/picture/cards/readCards.ts';
import { judgeCards } from '../../../tools/screen/cards/judgeCards.ts';
import { openPage } from '../../../tools/screen/openPage.ts';
import { RecordedRun } from '../../../tools/screen/evidence/RecordedRun.ts';
import { judgeMarks, readMarks } from '../../../tools/screen/marks/judgeMarks.ts';
import { judgeStoredPiles } from '../../../tools/screen/marks/judgeStoredPiles.ts';
import { runOf } from '../../support/pairs/pairBench.ts';
import { workspace } from '../../support/workspace.ts';

type List = 'replicas' | 'piles' | 'timeouts' | 'meters';
/** The fields to overwrite in each mark of a list, or null to remove the marks. */
type Falsehood = readonly [List, object | null, RegExp];

function recorded(settings: string, faults: readonly string[], atS: number): RecordedRun {
  const { setup, inputs } = runOf(faults, settings);
  const workload = { ...setup.workload, clients: 2, ratePerSecond: 30, keySpace: 1_000_000 };
  const run = new RecordedRun({ ...setup, workload });
  for (const { atUs, input } of inputs) run.runTo(atUs).give(input);
  return run.runTo(atS * SECOND_US);
}

function runUntil(run: RecordedRun, event: string): RecordedRun {
  while (run.logged(event).length === 0 && run.nowUs < 20 * SECOND_US) run.runTo(run.nowUs + 5_000);
  return run;
}

function reasonsAgainst(shown: Marks, run: RecordedRun): string {
  return [...judgeMarks(shown, run), ...judgeStoredPiles(shown, run)]
    .flatMap(({ why }) => why ?? [])
    .join('; ');
}

/** Draws the picture from the given marks, and lists the kinds of its false claims. */
function falseClaimsOfPicture(run: RecordedRun, change: (marks: Marks) => Marks): string {
  const page = openPage(workspace.session, run);
  const summary = { ...page.summary, marks: change(page.summary.marks as Marks) };
  return judgeCards(readCards({ ...page, summary }), run)
    .flatMap(({ kind, why }) => (why === null ? [] : kind))
    .join();
}

const MOMENTS: Readonly<Record<string, readonly [RecordedRun, ...Falsehood[]]>> = {
  'a replication delay': [
    recorded('mode replication', ['2 delay replication by 1000 ms'], 4),
    ['replicas', { count: 1 }, /the number of writes is.*such stored writes/],
    ['replicas', { sent: 1 }, /0 writes arrive/],
    [
      'replicas',
      { writes: [{ serial: 1, ackedAtUs: 1 }] },
      /list of writes.*no client had a reply/,
    ],
    ['replicas', { followedAt: 99 }, /place of the followed write/],
    ['replicas', { syncShare: 0.5 }, /no full sync/],
    ['replicas', { bufferShare: 0.5 }, /CLIENT LIST/],
    ['replicas', null, /its master is A/],
  ],
  'a paused replica': [
    recorded('mode replication', ['2 pause A/1'], 3),
    ['replicas', { sent: 0 }, /[1-9]\d* writes arrive/],
  ],
  'a silent master': [
    recorded('mode replication', ['2 pause A'], 15),
    ['timeouts', { waitedUs: 30 * SECOND_US }, /it has waited/],
    ['timeouts', null, /repl-timeout/],
  ],
  'lost writes': [
    recorded('', ['2 delay replication by 2000 ms', '4 kill A'], 5.9),
    ['piles', { kind: 'atRisk' }, /the number of writes is 0.*such stored writes is 0/],
    ['piles', null, /such stored writes/],
    ['timeouts', { waitedUs: 300_000 }, /it has waited/],
    ['timeouts', { state: 'suspected' }, /the peer is overdue/],
    ['timeouts', { peer: 1 }, /does not wait for that peer/],
    ['timeouts', null, /overdue/],
  ],
  'a suspected master': [
    recorded('', ['3 cut A from B'], 8),
    ['meters', { counted: [1, 2], others: [0] }, /its count is/],
    ['meters', { needed: 1 }, /the number needed is 2/],
    ['meters', null, /reports/],
  ],
  'a won election behind a partition': [
    runUntil(recorded('', ['3 isolate A'], 4), 'failover.won'),
    ['meters', { counted: [0, 1] }, /it can count only/],
    ['meters', { others: [] }, /the other voters/],
    ['meters', null, /reach.*votes/],
  ],
  'two masters': [
    recorded('mode sentinel', ['3 cut A from all and clients'], 14),
    ['piles', { count: 1 }, /no other master lacks exactly/],
    ['piles', null, /such stored writes/],
  ],
  'an elected Sentinel': [
    runUntil(recorded('mode sentinel', ['3 kill A'], 4), '+elected-leader'),
    ['meters', { counted: [] }, /its count is/],
    ['meters', { kind: 'quorum' }, /votes/],
  ],
  'a Sentinel that sees its master as down': [
    runUntil(recorded('mode sentinel', ['3 kill A'], 4), '+sdown'),
    ['timeouts', { state: 'failed' }, /the peer is (suspected|overdue)/],
  ],
};

describe.each(Object.entries(MOMENTS))('with %s', (_, [run, ...falsehoods]) => {
  const shown = readMarks(run);

  test('the true marks pass', () => {
    expect(reasonsAgainst(shown, run)).toBe('');
    expect(falseClaimsOfPicture(run, (marks) => marks)).toBe('');
  });

  test.each(falsehoods)('%s with %j fail', (list, change, reason) => {
    const falsify = (marks: Marks): Marks => ({
      ...marks,
      [list]: change === null ? [] : marks[list].map((mark) => ({ ...mark, ...change })),
    });

    expect(reasonsAgainst(falsify(shown), run)).toMatch(reason);
    expect(falseClaimsOfPicture(run, falsify)).toMatch(/cards\.(drawn|link)\./);
  });
});
