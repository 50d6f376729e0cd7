import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import {
  SENTINEL_SETUP,
  STANDALONE_SETUP,
} from '../../../../src/model/formats/setup/sentinelSetup.ts';
import { SERVER_NAMES } from '../../../../src/model/protocol/servers/serverNames.ts';
import { giveInput, giveTogether } from '../../../../src/page/store/actions.ts';
import { refreshSummary } from '../../../../src/page/store/refreshSummary.ts';
import { undo } from '../../../../src/page/store/undo/undo.ts';
import { leaveFirstMinute, startFirstMinute } from '../../../../src/page/store/you/firstMinute.ts';
import { guidedStore } from '../../../../src/page/store/you/guided.ts';
import { youStore } from '../../../../src/page/store/you/youBox.ts';
import {
  advance,
  nextStep,
  openPaused,
  press,
  seekTo,
  stepNow,
  summaryNow,
  typeLine,
} from '../../../support/guidedPage.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { sampleOf } from '../../../support/sampleOf.ts';
import { workspace } from '../../../support/workspace.ts';

const AUTOMATIC = [
  'send_crash unreplicated read lost=(nil)',
  'send_wait askWait timedOut confirmed=1 read lostAfterWait=(nil)',
  'isolate send_partition cutOff replaced read lostInPartition=(nil)',
].join(' ');
const MANUAL = AUTOMATIC.replaceAll(/unreplicated|confirmed=1/g, '$& noFailover').replace(
  'replaced',
  '$& twoMasters',
);
const MODES = [
  { mode: 'Cluster', setup: DEFAULT_SETUP, path: AUTOMATIC },
  { mode: 'Sentinel', setup: SENTINEL_SETUP, path: AUTOMATIC },
  { mode: 'replication', setup: STANDALONE_SETUP, path: MANUAL },
];
const DRAFTS = ['', 'set hello world', 'SET 名字 "小 明"', 'INCR {a}:visits', 'SET x 1 EX 900'];
const CASES = SERVER_NAMES.flatMap((server, at) =>
  [42, at + 1, at + 100].map((seed) => ({
    server,
    seed,
    draft: DRAFTS[(seed + 2 * at) % DRAFTS.length] ?? '',
  })),
);

let host: QuickHost;
beforeEach(async () => {
  host = await QuickHost.connect();
});
afterEach(() => {
  leaveFirstMinute(workspace.session);
  host.terminate();
});

/** Presses the main button until the lesson reaches a step, and lists the steps with their replies. */
async function pressUntil(last: string): Promise<string> {
  const steps = [await nextStep()];
  while (stepNow().id !== last && steps.length < 22) steps.push(await press());
  return steps.map(({ id, reply }) => (reply ? `${id}=${reply}` : id)).join(' ');
}

describe.each(MODES)('in $mode mode', ({ setup, path }) => {
  test.each(sampleOf(CASES, 4))(
    'the main button loses three writes on $server, seed $seed, $draft',
    async ({ server, seed, draft }) => {
      await openPaused({ ...setup, seed }, server);
      await startFirstMinute(workspace.session);
      youStore.set(workspace.session, { draft });

      expect(await pressUntil('lostInPartition')).toBe(path);
      expect(stepNow().moves[0]).toEqual({ kind: 'remedies' });
    },
  );

  test('a write that has arrived survives, and the next attempt loses it', async () => {
    await openPaused(setup);
    await startFirstMinute(workspace.session);
    await pressUntil('unreplicated');

    expect((await press(1)).id).toBe('arrived');
    await press(1);
    expect(await pressUntil('lost')).toMatch(
      /survived send_crash unreplicated (noFailover )?read lost=\(nil\)$/,
    );
  });
});

test.each(MODES.slice(0, 2))(
  'after a $mode failover, the lesson starts before the kill, and keeps the run as a branch',
  async ({ setup }) => {
    await openPaused(setup);
    await giveInput(workspace.session, { type: 'node.kill', node: 0 });
    await advance(5);
    await startFirstMinute(workspace.session);
    youStore.set(workspace.session, { draft: 'SET hello world' });

    expect(await pressUntil('lost')).toBe('send_crash unreplicated read lost=(nil)');

    await workspace.ask('branch.switch', { branch: 0 });
    await refreshSummary(workspace.session);
    expect(workspace.session.inputs.map(({ input }) => input)).toEqual([
      { type: 'node.kill', node: 0 },
    ]);
    expect(guidedStore.get(workspace.session).lesson).toBeNull();
  },
);

describe('a visitor who does something else', () => {
  beforeEach(async () => {
    await openPaused(DEFAULT_SETUP);
    await startFirstMinute(workspace.session);
    await nextStep();
  });

  test('learns that a read, a typo or a blocked command is no write', async () => {
    const ids = [];
    for (const line of ['GET name', 'SET name', 'BLPOP list 0', 'HSET user name Ada']) {
      await typeLine(line);
      ids.push(stepNow().id);
    }

    expect(ids).toEqual(['notWrite', 'rejected', 'sent', 'unreplicated']);
    expect(await pressUntil('lost')).toBe('unreplicated read lost=(empty array)');
  });

  test('can continue after removing the delay, and after killing the replica', async () => {
    await giveInput(workspace.session, { type: 'replication.delay', delayUs: 0 });
    expect(await pressUntil('unreplicated')).toBe('unprepared send_crash unreplicated');

    await giveInput(workspace.session, {
      type: 'node.kill',
      node: stepNow().names?.lacking?.[0] ?? -1,
    });
    expect(await pressUntil('lost')).toBe('noReplica send_crash unreplicated read lost=(nil)');
  });

  test('can continue after killing the majority @costly', async () => {
    await press();
    await giveTogether(
      workspace.session,
      [0, 1].map((node) => ({ type: 'node.kill', node })),
    );

    expect(await pressUntil('lost')).toBe('stuck send_crash unreplicated read lost=(nil)');
  });

  test('returns to earlier steps with Undo and by rewinding', async () => {
    await pressUntil('read');
    await undo(workspace.session, []);
    expect((await nextStep()).id).toBe('unreplicated');

    await seekTo(3_000_000);
    expect(stepNow().id).toBe('rewound');
    expect((await press()).id).toBe('unreplicated');
    await seekTo(3_000_000);
    await press(1);
    expect(await pressUntil('lost')).toBe('send_crash unreplicated read lost=(nil)');
  });

  test('starts the next part without the failover and the losses of the last, with a new value', async () => {
    await pressUntil('lost');
    const { moves } = await press();

    expect(moves).toEqual([{ kind: 'write', argv: ['SET', 'name', 'Grace'] }]);
    expect(summaryNow()).toMatchObject({ episodes: [], ledger: { lost: 0, atRisk: 0 } });
  });

  test('keeps the write after WAIT if only the master is killed', async () => {
    await pressUntil('confirmed');

    expect((await press(1)).id).toBe('survived');
    expect(summaryNow().marks?.followed?.status).toBe('safe');
  });

  test('leaves with the run as it is', async () => {
    await press();
    const hash = await workspace.ask('run.hash', null);
    leaveFirstMinute(workspace.session);

    expect(guidedStore.get(workspace.session).lesson).toBeNull();
    expect(await workspace.ask('run.hash', null)).toEqual(hash);
    expect(workspace.session.state.transport.playing).toBe(false);
  });
});
