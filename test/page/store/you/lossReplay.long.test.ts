import { afterEach, beforeEach, expect, test } from 'vitest';
import type { LossStory } from '../../../../src/analysis/runs/headline/planLossStory.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import {
  ONE_SERVER_SETUP,
  SENTINEL_SETUP,
  STANDALONE_SETUP,
} from '../../../../src/model/formats/setup/sentinelSetup.ts';
import type { WorldInput } from '../../../../src/model/protocol/WorldInput.ts';
import { giveInput } from '../../../../src/page/store/actions.ts';
import { guidedStore } from '../../../../src/page/store/you/guided.ts';
import {
  endLossReplay,
  playToStop,
  replayLoss,
} from '../../../../src/page/store/you/lossReplay.ts';
import {
  advance,
  finishSlowMotion,
  openPaused,
  summaryNow,
  typeLine,
  until,
} from '../../../support/guidedPage.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { workspace } from '../../../support/workspace.ts';

const DELAY: WorldInput = { type: 'replication.delay', delayUs: 2_000_000 };
const KILL: WorldInput = { type: 'node.kill', node: 0 };
const RESTART: WorldInput = { type: 'node.restart', node: 0, files: 'dataLost' };
const CUT: WorldInput = {
  type: 'link.cut',
  from: [0],
  to: [1, 2, 3, 4, 5],
  ways: 'both',
  clients: false,
};
const HEAL: WorldInput = { type: 'link.heal', fault: 'all' };
const CRASH = /^acked:safe waiting:safe died:\w+ lost:lost$/;
const PARTITION = /^acked:safe waiting:safe replaced:\w+ demoted:atRisk lost:lost$/;

let host: QuickHost;
beforeEach(async () => {
  host = await QuickHost.connect();
});
afterEach(() => host.terminate());

/** A number in the script is a wait in seconds. */
async function play(script: readonly (WorldInput | number)[]): Promise<void> {
  for (const one of script)
    await (typeof one === 'number' ? advance(one) : giveInput(workspace.session, one));
}

async function startReplay(): Promise<LossStory> {
  await replayLoss(workspace.session);
  const story = guidedStore.get(workspace.session).replay as LossStory;
  await until(() => summaryNow().nowUs === story.write.ackedAtUs);
  return story;
}

test.each([
  { reason: 'asyncReplication', setup: DEFAULT_SETUP, script: [DELAY, 2, KILL, 6], stops: CRASH },
  { reason: 'minorityMaster', setup: DEFAULT_SETUP, script: [CUT, 6, HEAL, 4], stops: PARTITION },
  { reason: 'minorityMaster', setup: SENTINEL_SETUP, script: [CUT, 6, HEAL, 20], stops: PARTITION },
  { reason: 'emptyRestart', setup: STANDALONE_SETUP, script: [KILL, 1, RESTART, 4], stops: CRASH },
  { reason: 'notPersisted', setup: ONE_SERVER_SETUP, script: [KILL, 1], stops: CRASH },
])('a loss by $reason in $setup.scenario is replayed without changing the run', async (one) => {
  await openPaused(one.setup);
  await play(one.script);
  const before = [await workspace.ask('run.hash', null), await workspace.ask('branch.tree', null)];
  const story = await startReplay();
  const seen = [];
  for (const { kind, atUs } of story.stops) {
    await playToStop(workspace.session, atUs);
    await finishSlowMotion();
    seen.push(`${kind}:${summaryNow().marks?.followed?.status}`);
  }
  await endLossReplay(workspace.session);

  expect(story.reason).toBe(one.reason);
  expect(seen.join(' ')).toMatch(one.stops);
  expect([await workspace.ask('run.hash', null), await workspace.ask('branch.tree', null)]).toEqual(
    before,
  );
  expect(workspace.session.state.transport.playing).toBe(false);
});

test('the replay prefers the user’s own write, and ends when the user acts', async () => {
  await openPaused(STANDALONE_SETUP);
  await play([DELAY, 1]);
  await typeLine('SET name Ada');
  await play([KILL, 1]);
  await startReplay();
  expect(summaryNow().marks?.followed?.command).toBe('SET name Ada');

  await typeLine('SET name Bob');
  expect(guidedStore.get(workspace.session).replay).toBeNull();
  expect(summaryNow().marks?.followed?.command).toBe('SET name Bob');
});
