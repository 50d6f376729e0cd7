import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { momentsStore } from '../../../../src/page/store/time/moments.ts';
import { beforeLastFaultUs, stepMoment } from '../../../../src/page/store/time/stepMoments.ts';
import { stepByClicker } from '../../../../src/page/views/headline/stepByClicker.ts';
import { briefly } from '../../../support/momentsOf.ts';
import { runOf } from '../../../support/pairs/pairBench.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';
import { unwrapOrThrow } from '../../../../src/model/formats/InputError.ts';

beforeEach(async () => {
  await QuickHost.connect();
  const { setup, inputs } = runOf(['3 kill B'], 'rate 50');
  workspace.open(unwrapOrThrow(await workspace.ask('run.open', { setup, inputs, atUs: 4e6 })), '');
});
afterEach(replaceWorkspace);

/** Returns the moments at the run's current time, with the start before them. */
async function momentsNow(): Promise<readonly string[]> {
  const answer = await workspace.ask('run.momentsAhead', { count: 0 });
  if (!answer.ok) return [];
  const { moments, nowUs } = answer.value;
  return briefly(moments.filter(({ atUs }) => atUs === 0 || atUs === nowUs));
}

test('quick presses of Next simulate ahead one moment each, and Previous goes back', async () => {
  await Promise.all([stepMoment(workspace.session, false), stepMoment(workspace.session, false)]);
  expect(await momentsNow()).toEqual(['fail B']);

  await stepMoment(workspace.session, true);
  expect(await momentsNow()).toEqual(['suspicion B']);
  await vi.waitFor(() =>
    expect(beforeLastFaultUs(momentsStore.get(workspace.session).moments)).toBe(2_999_000),
  );
});

test('a clicker presses the main button only after the last moment, and only once', async () => {
  const pressMain = vi.fn<() => void>();
  await vi.waitFor(() => expect(momentsStore.get(workspace.session).moments).toHaveLength(2));
  for (let press = 0; press < 5; press++) await stepByClicker(workspace.session, false, pressMain);
  expect(await momentsNow()).toEqual(['recovery B']);
  expect(pressMain).not.toHaveBeenCalled();

  await Promise.all([
    stepByClicker(workspace.session, false, pressMain),
    stepByClicker(workspace.session, false, pressMain),
  ]);
  expect(pressMain).toHaveBeenCalledTimes(1);
});
