import { expect, test } from 'vitest';
import { simulateResult } from '../../../../src/analysis/runs/preview/simulateResult.ts';
import { finish } from '../../../../src/analysis/runs/Sandbox.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { addStrings, translatorFor } from '../../../../src/text/i18n/translate.ts';
import { english as headline } from '../../../../src/text/sentences/headline/english.ts';
import { english as runResult } from '../../../../src/text/sentences/runResult/english.ts';
import { titleOfResult } from '../../../../src/text/sentences/runResult/titleOfResult.ts';
import { isAtSharedOpening } from '../../../../src/page/store/headline/sharedOpening.ts';
import type { RunState } from '../../../../src/page/store/run.ts';
import { scriptedRun } from '../../../support/cardsOf.ts';
import { runOf } from '../../../support/pairs/pairBench.ts';
import { workspace } from '../../../support/workspace.ts';

addStrings('en', { headline, runResult });

test.each([
  [
    '3 delay replication by 500 ms; 8 kill A',
    /^A was killed, and \d+ acknowledged writes were lost$/,
  ],
  ['8 kill A; 9 pause A', /^A was killed, and the longest outage lasted \d\.\d+\ss$/],
  ['8 kill A; 8 kill B', /^A and B were killed, and an outage was still going on at 00:/],
  ['8 isolate A', /^The network was partitioned, and /],
  ['8 kill A/1; 9 pause B/1', /^2 faults were injected, and no acknowledged write was lost$/],
])('the result of “%s” still holds later in the run', (script, title) => {
  const faults = script.split('; ');
  const result = finish(simulateResult(engineApi, runOf(faults, 'rate 60')));
  const { lost, atRisk } = scriptedRun('rate 60', faults, 70).summary.ledger;

  expect(result && titleOfResult(translatorFor('en'), result)).toMatch(title);
  expect(result).toMatchObject({ lost, atRisk });
});

test('a run that is too long has no result, instead of a partial one', () => {
  expect(finish(simulateResult(engineApi, runOf(['600 kill A'], ''), 5_000))).toBeNull();
});

test('only a shared run that is no exercise opens with its result', () => {
  const { setup, inputs } = runOf(['8 kill A'], '');
  const branches = [{ id: 0, inputs }] as unknown as RunState['branches'];
  const run = { ...workspace.session.state, setup, branches, sharedAtUs: 0 };

  expect(isAtSharedOpening(run)).toBe(true);
  expect(isAtSharedOpening({ ...run, sharedAtUs: null })).toBe(false);
  expect(isAtSharedOpening({ ...run, setup: { ...setup, scenario: 'lesson-takeover' } })).toBe(
    false,
  );
});
