/**
 * Opens the released links that `released.test.ts` leaves out. The gate opens all of them in the
 * engine (`test/released`), but has time for only one of each release in a browser.
 */
import { KEPT_RUNS } from '../released/keptRuns.ts';
import { test } from './fixtures.ts';
import { expectLinkOpens, isFirstOfRelease } from './keptLinks.ts';

for (const run of KEPT_RUNS.filter((one) => !isFirstOfRelease(one)))
  test(`a link of a released page opens completely: ${run.name}`, ({ page }) =>
    expectLinkOpens(page, run));
