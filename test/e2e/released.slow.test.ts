import { KEPT_RUNS } from '../released/keptRuns.ts';
import { test } from './fixtures.ts';
import { expectLinkOpens, SAMPLED_RUNS } from './keptLinks.ts';

for (const run of KEPT_RUNS.filter((one) => !SAMPLED_RUNS.includes(one)))
  test(`a link of a released page opens completely: ${run.name}`, ({ page }) =>
    expectLinkOpens(page, run));
