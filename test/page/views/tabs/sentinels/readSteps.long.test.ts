import { expect, test } from 'vitest';
import {
  readMonitored,
  readSteps,
} from '../../../../../src/page/views/tabs/sentinels/readSteps.ts';
import { RecordedRun } from '../../../../../tools/screen/evidence/RecordedRun.ts';
import { openPage } from '../../../../../tools/screen/openPage.ts';
import { judgeSentinels } from '../../../../../tools/screen/tabs/judgeSentinels.ts';
import { runOf } from '../../../../support/pairs/pairBench.ts';
import { workspace } from '../../../../support/workspace.ts';

function play(faults: string[], seed?: number) {
  const { setup, inputs } = runOf(faults, 'mode sentinel; rate 20', seed);
  const run = new RecordedRun(setup);
  for (const { atUs, input } of inputs) run.runTo(atUs).give(input);
  return run;
}

function look(run: RecordedRun) {
  const { summary } = openPage(workspace.session, run, 0);
  expect(judgeSentinels(summary, run).filter(({ why }) => why !== null)).toEqual([]);
  const monitored = readMonitored(summary, 'mymaster');
  return { ...monitored, states: readSteps(monitored).map(({ state }) => state) };
}

test.each([
  [[], 'ahead ahead ahead ahead ahead'],
  [['12 pause A for 0.5 s'], 'ahead ahead ahead ahead ahead'],
  [['12 kill A'], 'done done done done done'],
  [['12 kill S1, S2', '12 kill A'], 'done blocked ahead ahead ahead'],
  [['11 S3> SENTINEL SET mymaster quorum 1', '12 kill S1, S2, A'], 'done done blocked ahead ahead'],
  [['12 kill A, A/1, A/2'], 'done done done blocked ahead'],
  [['12 S1> SENTINEL FAILOVER mymaster'], 'skipped skipped done done done'],
])('after %j, the steps are %s', (faults, states) => {
  expect(look(play(faults).runTo(24e6)).states.join(' ')).toBe(states);
});

test.each([
  ['priority', '3 A/2> CONFIG SET replica-priority 5'],
  ['offset', '9 delay replication to A/1 by 2 s'],
  ['runId', '3 A> PING'],
])(
  'the replica that ranks first by its %s is the one that is promoted @costly',
  (criterion, line) => {
    const run = play([line, '12 kill A']);
    const moments = Array.from({ length: 100 }, (_, at) => look(run.runTo(13e6 + at * 40_000)));
    const elected = moments.find(({ states }) => states[3] === 'current')!.view!;
    const progress = moments.map(({ states }) => states.lastIndexOf('done'));

    expect(progress).toEqual(progress.toSorted((a, b) => a - b));
    expect([elected.promoted, elected.decidedBy]).toEqual([-1, criterion]);
    expect(run.now.dataNodes.filter((node) => run.now.isMaster(node))).toEqual([
      elected.ranking[0],
    ]);
  },
);
