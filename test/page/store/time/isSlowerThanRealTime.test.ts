import { expect, test } from 'vitest';
import { isSlowerThanRealTime } from '../../../../src/page/store/time/isSlowerThanRealTime.ts';
import { workspace } from '../../../support/workspace.ts';

test.each([
  [{ speed: 1, pace: 0.3, behind: true }, true],
  [{ speed: 0, pace: 0.3, behind: false }, true],
  [{ speed: 0, pace: 0, behind: false }, false],
  [{ speed: 10, pace: 3, behind: true }, false],
  [{ speed: 0.1, pace: 0.1, behind: false }, false],
])('playing with %o is reported as slow: %s', (state, isSlow) => {
  const transport = {
    ...workspace.session.store.getInitialState().transport,
    playing: true,
    ...state,
  };

  expect(isSlowerThanRealTime({ transport })).toBe(isSlow);
});
