import { afterEach, expect, test } from 'vitest';
import { DEFAULT_SETUP } from '../../../src/model/formats/setup/defaultSetup.ts';
import { openRun, requestOrNotify } from '../../../src/page/store/actions.ts';
import { noticeStore } from '../../../src/page/store/notices.ts';
import { QuickHost } from '../../support/quickHost.ts';
import { workspace } from '../../support/workspace.ts';

const topology = { ...DEFAULT_SETUP.topology, masters: 31 };
const LARGE_CLUSTER = { ...DEFAULT_SETUP, topology, settled: true } as const;
const notice = (): string | undefined => noticeStore.getState().active.action?.code;

let host: QuickHost;
afterEach(() => host.terminate());

test('a large cluster reports that it is starting, and shows its own setup while seeking', async () => {
  host = await QuickHost.connect();
  await openRun(workspace, DEFAULT_SETUP);
  let knownAtUs = NaN;
  const stop = workspace.subscribe(({ setup, summary }, previous) => {
    if (setup !== previous.setup) knownAtUs = summary?.nowUs ?? NaN;
  });

  const isOpen = openRun(workspace, LARGE_CLUSTER, [], 500_000);
  expect(notice()).toBe('starting');
  expect(await isOpen).toBe(true);
  stop();

  expect(knownAtUs).toBe(0);
  expect(host.host.session?.run.nowUs).toBeGreaterThanOrEqual(500_000);
  expect(notice()).toBeUndefined();
  await expect.poll(() => workspace.session.state.transport.playing).toBe(true);
});

test.each([
  ['transport.play', true],
  ['transport.pause', false],
] as const)('a large cluster that gets %s while it starts obeys it', async (request, playing) => {
  host = await QuickHost.connect();
  await openRun(workspace, DEFAULT_SETUP);

  const isOpen = openRun(workspace, LARGE_CLUSTER, [], 500_000);
  void requestOrNotify(workspace.session, request, null);
  await isOpen;

  await expect.poll(() => workspace.session.state.transport.nowUs).toBeGreaterThanOrEqual(500_000);
  await expect.poll(() => workspace.session.state.transport.playing).toBe(playing);
});
