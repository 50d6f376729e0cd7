import { expect, onTestFinished, test, vi } from 'vitest';
import { onFrame } from '../../../../src/page/store/link/frameLoop.ts';
import { workspace } from '../../../support/workspace.ts';

test('a drawing error is reported once, even if its panel replaces the callback', () => {
  const requested: FrameRequestCallback[] = [];
  const reported: string[] = [];
  vi.stubGlobal('requestAnimationFrame', (turn: FrameRequestCallback) => requested.push(turn));
  vi.stubGlobal('reportError', ({ message }: Error) => reported.push(message));
  onTestFinished(() => void vi.unstubAllGlobals());

  for (const message of ['first', 'first', 'second']) {
    const stop = onFrame(workspace, () => {
      throw new Error(message);
    });
    requested.shift()?.(0);
    stop();
  }
  requested.shift()?.(0);

  expect(reported).toEqual(['first', 'second']);
  expect(requested).toEqual([]);
});
