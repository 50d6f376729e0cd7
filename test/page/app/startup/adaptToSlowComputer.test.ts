import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { adaptToSlowComputer } from '../../../../src/page/app/startup/adaptToSlowComputer.ts';
import type { ToHost } from '../../../../src/model/protocol/messages.ts';
import { emptySummary } from '../../../support/emptySummary.ts';
import { workspace } from '../../../support/workspace.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';

test('three slow renders in a row ask for fewer summaries, until three are fast', async () => {
  let nowMs = 0;
  let isSlowPage = false;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  onTestFinished(adaptToSlowComputer(workspace));
  const postMessage = (message: ToHost): void => {
    if (message.name === 'view.subscribe') isSlowPage = message.payload.isSlowPage === true;
  };
  void connectHost(workspace, { onmessage: null, onerror: null, postMessage });
  const isSlowAfter = async (...costsMs: number[]): Promise<boolean> => {
    for (const costMs of costsMs) {
      workspace.session.setState({ summary: { ...emptySummary } });
      queueMicrotask(() => (nowMs += costMs));
      await setImmediate();
    }
    return isSlowPage;
  };

  expect(await isSlowAfter(200, 3, 30, 30)).toBe(false);
  expect(await isSlowAfter(30)).toBe(true);
  expect(await isSlowAfter(12, 12, 12, 3, 3)).toBe(true);
  expect(await isSlowAfter(3)).toBe(false);
});
