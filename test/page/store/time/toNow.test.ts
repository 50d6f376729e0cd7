import { describe, expect, test } from 'vitest';
import { isPast } from '../../../../src/page/store/time/toNow.ts';
import { workspace } from '../../../support/workspace.ts';

/** @param behindUs how far the displayed time is behind the latest simulated time */
function stateBehind(behindUs: number) {
  const { transport } = workspace.session.state;
  return { transport: { ...transport, nowUs: 8_000_000 - behindUs, headUs: 8_000_000 } };
}

describe('isPast', () => {
  test.each([
    [0, false],
    [1, false],
    [2, true],
    [300, true],
    [5_000_000, true],
  ])('%i µs behind the newest moment: %s', (behindUs, expected) => {
    expect(isPast(stateBehind(behindUs))).toBe(expected);
  });
});
