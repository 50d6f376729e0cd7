import { expect, onTestFinished, test, vi } from 'vitest';
import { watchForQuiet } from '../../../../src/page/app/startup/watchForQuiet.ts';
import { workspace } from '../../../support/workspace.ts';

function playWith(legsLeft: number): void {
  workspace.session.setState({
    transport: { ...workspace.session.state.transport, playing: true, legsLeft },
  });
}

test('background work waits for a pause in the input, and for the end of slow motion', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const page = new EventTarget();
  let isQuiet = false;
  void watchForQuiet(workspace, page)().then(() => (isQuiet = true));

  for (const type of ['keydown', 'pointerdown']) {
    page.dispatchEvent(new Event(type));
    await vi.advanceTimersByTimeAsync(4_000);
  }
  playWith(2);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(isQuiet).toBe(false);

  playWith(0);
  await vi.advanceTimersByTimeAsync(4_000);
  expect(isQuiet).toBe(true);
});
