import { afterEach, beforeEach, expect, test } from 'vitest';
import { readReply } from '../../../../src/model/formats/lessons/readReply.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import { SENTINEL_SETUP } from '../../../../src/model/formats/setup/sentinelSetup.ts';
import { giveInput } from '../../../../src/page/store/actions.ts';
import { consoleStore } from '../../../../src/page/store/console/consoleLog.ts';
import { noticeStore } from '../../../../src/page/store/notices.ts';
import { advance, openPaused, summaryNow, typeLine } from '../../../support/guidedPage.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { workspace } from '../../../support/workspace.ts';

let host: QuickHost;
beforeEach(async () => {
  host = await QuickHost.connect();
});
afterEach(() => host.terminate());

async function replyTo(line: string): Promise<string | undefined> {
  await typeLine(line);
  const last = summaryNow().typed?.commands.at(-1);
  return last && readReply(last)?.short;
}

test('a paused run advances only to the reply, which the workbench also shows', async () => {
  await openPaused(DEFAULT_SETUP);
  const { nowUs } = summaryNow();

  expect(await replyTo('SET name Ada')).toBe('OK');
  expect(summaryNow().nowUs - nowUs).toBeLessThan(10_000);
  expect(workspace.session.state.transport.playing).toBe(false);
  expect(consoleStore.get(workspace.session).entries.map(({ kind }) => kind)).toEqual([
    'prompt',
    'redirect',
    'reply',
  ]);
});

test.each([DEFAULT_SETUP, SENTINEL_SETUP])(
  'the box finds the new master in $scenario',
  async (setup) => {
    await openPaused(setup);
    await typeLine('SET name Ada');
    await advance(0.1);
    await giveInput(workspace.session, {
      type: 'node.kill',
      node: consoleStore.get(workspace.session).node,
    });
    await advance(6);

    expect(await replyTo('GETSET name Bob')).toBe('"Ada"');
  },
);

test('the next command interrupts a blocked one or a subscription, but not a transaction', async () => {
  await openPaused(SENTINEL_SETUP);

  expect(await replyTo('BLPOP list 0')).toBeUndefined();
  expect(await replyTo('GET name')).toBe('(nil)');
  await typeLine('SUBSCRIBE news');
  expect(await replyTo('MULTI')).toBe('OK');
  expect(await replyTo('INCR n')).toBe('QUEUED');
});

test('a line that is no command is not sent', async () => {
  await openPaused(SENTINEL_SETUP);
  const codes = [];
  for (const line of ['SET a "b', 'redis-cli --cluster check', `SET a ${'b'.repeat(2 ** 21)}`]) {
    await typeLine(line);
    codes.push(noticeStore.getState().latest?.code);
  }

  expect(codes).toEqual(['youQuotes', 'youNotCommand', 'youTooLong']);
  expect(workspace.session.inputs).toEqual([]);
});

test('no password reaches the picture', async () => {
  await openPaused(SENTINEL_SETUP);
  const lines = [
    'AUTH hunter2',
    'CONFIG SET masterauth hunter2',
    'CONFIG GET masterauth',
    'ACL SETUSER ann hunter2',
    'HELLO 3 AUTH default hunter2',
    'CONFIG GET masterauth',
  ];
  for (const line of lines) await typeLine(line);

  expect(summaryNow().typed?.commands).toHaveLength(lines.length);
  expect(JSON.stringify(summaryNow().typed)).not.toContain('hunter2');
});
