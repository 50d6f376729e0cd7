import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { applyTransport } from '../../../../src/page/store/link/applyTransport.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';

const initial = workspace.session.store.getInitialState();

beforeEach(() => {
  replaceWorkspace();
  vi.useFakeTimers();
});
afterEach(() => {
  vi.runAllTimers();
  vi.useRealTimers();
});

test('sixty clock steps reach React a few times, the last one always', () => {
  let commits = 0;
  const stop = workspace.subscribe(() => commits++);
  for (let i = 1; i <= 60; i++) {
    applyTransport(workspace.session, {
      ...initial.transport,
      nowUs: i * 16_667,
      headUs: i * 16_667,
    });
    vi.advanceTimersByTime(16);
  }
  vi.advanceTimersByTime(200);
  stop();
  expect(commits).toBeLessThanOrEqual(10);
  expect(workspace.session.state.transport.nowUs).toBe(60 * 16_667);
});

test('a change of state does not wait', () => {
  applyTransport(workspace.session, { ...initial.transport, playing: true });
  expect(workspace.session.state.transport.playing).toBe(true);
  applyTransport(workspace.session, { ...initial.transport, playing: true, nowUs: 500 });
  applyTransport(workspace.session, { ...initial.transport, playing: false, nowUs: 600 });
  expect(workspace.session.state.transport).toMatchObject({ playing: false, nowUs: 600 });
});
