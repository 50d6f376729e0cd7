import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { DEFAULT_SETUP } from '../../../src/model/formats/setup/defaultSetup.ts';
import { giveInput, openRun } from '../../../src/page/store/actions.ts';
import { openNewRun, openScenario } from '../../../src/page/store/chosenServer.ts';
import { noticeStore } from '../../../src/page/store/notices.ts';
import { switchServer } from '../../../src/page/store/switchServer.ts';
import { QuickHost } from '../../support/quickHost.ts';
import { workspace } from '../../support/workspace.ts';
import { stubLocalStorage } from '../../support/stubLocalStorage.ts';

let host: QuickHost;
beforeEach(async () => {
  const stored = new Map<string, string>();
  stubLocalStorage({
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => stored.set(key, value),
  });
  host = await QuickHost.connect();
});
afterEach(() => {
  host.terminate();
  vi.unstubAllGlobals();
});

test('until the user chooses a server, a new run names Redis 8.8 and a scenario names none', async () => {
  await openNewRun(workspace, DEFAULT_SETUP);
  expect(workspace.session.state.setup?.server).toBe('redis-8.8');

  await openScenario(workspace, DEFAULT_SETUP);
  expect(workspace.session.state.setup).not.toHaveProperty('server');
});

test('switching replays the same faults, and later scenarios open on the chosen server', async () => {
  await openRun(workspace, DEFAULT_SETUP);
  await giveInput(workspace.session, { type: 'node.kill', node: 0 });
  await expect.poll(() => workspace.session.inputs).toHaveLength(1);
  const inputs = workspace.session.inputs;

  await switchServer(workspace, 'valkey-9.1');

  expect(workspace.session.state.setup?.server).toBe('valkey-9.1');
  expect(host.host.session?.run.setup.seed).toBe(DEFAULT_SETUP.seed);
  await expect.poll(() => workspace.session.inputs).toEqual(inputs);
  await openScenario(workspace, DEFAULT_SETUP);
  expect(workspace.session.state.setup?.server).toBe('valkey-9.1');
});

test('a fault that is ordered while the server is being switched is not lost', async () => {
  await openRun(workspace, DEFAULT_SETUP);

  const switched = switchServer(workspace, 'redis-8.8');
  for (const node of [0, 1, 2]) await giveInput(workspace.session, { type: 'node.kill', node });
  await switched;

  expect(host.host.session?.run.setup.server).toBe('redis-8.8');
  expect(host.host.session?.run.branch.inputs).toHaveLength(3);
});

test('a directive that the other server lacks is reported, and returns on switching back', async () => {
  const config = { ...DEFAULT_SETUP.config, 'availability-zone': 'east' };
  await openRun(workspace, { ...DEFAULT_SETUP, server: 'valkey-9.1', config });

  await switchServer(workspace, 'redis-8.8');
  await switchServer(workspace, 'redis-7.0');

  expect(workspace.session.state.setup).not.toHaveProperty('server');
  expect(workspace.session.state.setup?.config).toEqual(DEFAULT_SETUP.config);
  expect(noticeStore.getState().active.run).toMatchObject({
    code: 'serverLacks',
    params: { server: 'Redis 7.0', names: 'availability-zone' },
  });

  await switchServer(workspace, 'valkey-9.1');

  expect(workspace.session.state.setup?.config).toEqual(config);
  expect(noticeStore.getState().active.run).toBeUndefined();
});
