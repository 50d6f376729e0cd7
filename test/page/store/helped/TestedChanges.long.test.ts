import { beforeAll, expect, test } from 'vitest';
import { proposeChanges } from '../../../../src/analysis/runs/helped/proposeChanges.ts';
import {
  isListCurrent,
  repeatOriginal,
} from '../../../../src/analysis/runs/helped/repeatOriginal.ts';
import { withChange } from '../../../../src/analysis/runs/helped/TriedChange.ts';
import { compareHarm } from '../../../../src/analysis/runs/trial/compareHarm.ts';
import { Repeater } from '../../../../src/analysis/runs/trial/Repeater.ts';
import { countUnsafe } from '../../../../src/analysis/runs/trial/measureHarm.ts';
import { finish } from '../../../../src/analysis/runs/Sandbox.ts';
import { playRun } from '../../../../src/analysis/runs/WhatIfRun.ts';
import type { RunSummary } from '../../../../src/model/protocol/Summary.ts';
import type { PairedRun } from '../../../../src/model/protocol/RunPair.ts';
import { SideHost } from '../../../../src/page/store/compare/SideHost.ts';
import { TestedChanges } from '../../../../src/page/store/helped/TestedChanges.ts';
import { isolateWithClient } from '../../../../src/page/store/isolateWithClient.ts';
import { provideBackgroundHost } from '../../../../src/page/store/link/backgroundHost.ts';
import { describeResult } from '../../../../src/page/views/whatIf/helped/describeChange.ts';
import {
  describeBasis,
  describeList,
} from '../../../../src/page/views/whatIf/helped/describeList.ts';
import { nameVerdict } from '../../../../src/page/views/whatIf/describeVerdict.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { translatorFor } from '../../../../src/text/i18n/translate.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { runOf, sidesOf } from '../../../support/pairs/pairBench.ts';
import { QuickHost } from '../../../support/quickHost.ts';

await startWords();
beforeAll(() => provideBackgroundHost(() => new QuickHost()));
const t = translatorFor('en');
const SENTINEL = 'mode sentinel; rate 30';
const ISOLATED = runOf(['5 cut A from all'], SENTINEL);

async function proposalsFor(run: PairedRun): Promise<readonly string[]> {
  const changes = proposeChanges(await repeatOriginal(new Repeater(run, new SideHost())));
  return changes.map(({ settings }) => settings.join('; '));
}

async function resultOf(run: PairedRun, settings: string): Promise<string> {
  const changed = withChange(run, { kind: 'other', settings: [settings] });
  const runs = await sidesOf([run, changed]);
  return `${compareHarm(runs[0].harm, runs[1].harm).kind}: ${describeResult(t, runs, runs[0].harm)}`;
}

test.each([
  [
    'a master that is partitioned with one replica',
    runOf(['5 cut A, A/1 from all'], SENTINEL),
    ['min-replicas-to-write 2; min-replicas-max-lag 2', 'down-after-milliseconds 1000'],
  ],
  [
    'a master that restarts without its data',
    runOf(['5 kill A'], `${SENTINEL}; supervisor docker; save ""`),
    [
      'appendonly yes',
      'appendonly yes; appendfsync always',
      'restart-delay 7 s',
      'down-after-milliseconds 1000',
    ],
  ],
  [
    'a master that no process can replace',
    runOf(['5 kill A'], 'mode replication; rate 30'),
    ['mode sentinel; replicas 2', 'supervisor systemd; appendonly yes'],
  ],
  ['a killed replica', runOf(['5 kill A/1'], SENTINEL), []],
])('the changes fit %s', async (_, run, changes) => {
  expect(await proposalsFor(run)).toEqual(changes);
});

test.each([
  ['min-replicas-to-write 1', /^noEffect: .*min-replicas-max-lag \(10 s\).* within 3\.\d+ s/],
  ['min-replicas-max-lag 1', /^noEffect: .*min-replicas-to-write is 0/],
  ['appendonly yes', /^noEffect: .*its successor does not read them/],
  ['WAIT 1 100', /^tradesOff: .* at risk falls from \d+ to \d+\. The longest outage rises/],
])('the result of %s in a partition has its reason', async (settings, result) => {
  expect(await resultOf(ISOLATED, settings)).toMatch(result);
});

test('a change replaces the value that was set during the run @costly', async () => {
  const { setup, inputs } = runOf(['5 kill A'], SENTINEL);
  const slid = { atUs: 1_000_000, input: { type: 'timeout.set', timeoutMs: 6_000 } } as const;
  const run = { setup, inputs: [slid, ...inputs] };

  expect(await proposalsFor(run)).toContain('down-after-milliseconds 2000');
  expect(await resultOf(run, 'down-after-milliseconds 2000')).toMatch(/^helps/);
});

test('the list says so when nothing helps, with a recorded figure', async () => {
  const changes = new TestedChanges(
    runOf(['5 A> CLIENT PAUSE 2000 WRITE'], 'mode replication; rate 30; client-timeout 500'),
  );
  await changes.complete();
  const { sentence, reason } = describeList(t, changes.list.getState());

  expect(sentence).toBe(t('helped.noChange_outage'));
  expect(reason).toMatch(/For 2\.\d+ s of the outage/);
});

test.each([
  ['tooLargeToCompare', runOf(['5 kill A'], 'masters 40')],
  ['tooLongToRepeat', runOf(['3000 kill A'])],
])('a run is refused as %s without a simulation', async (code, run) => {
  const changes = new TestedChanges(run);
  await changes.complete();

  expect(changes.list.getState()).toMatchObject({ original: { error: { code } }, rows: [] });
});

/** A is isolated at 5 s, with clients on both sides. */
function splitBrainOf(faults: readonly string[]): PairedRun {
  const { setup, inputs } = runOf(['5 cut A from all', ...faults], 'mode sentinel; rate 20');
  const cuts = inputs.slice(0, 1).map(({ input }) => input);
  const split = isolateWithClient(cuts, setup.workload) ?? [];
  return { setup, inputs: [...split.map((input) => ({ atUs: 5e6, input })), ...inputs.slice(1)] };
}

function shownAt(run: PairedRun, atS: number): RunSummary {
  return finish(playRun(engineApi, run, atS * 1e6)).end.summarize();
}

test('a loss that is still growing has the figure of the page, and is not called stable @costly', async () => {
  const run = splitBrainOf([]);
  const shown = shownAt(run, 75);
  const listed = await repeatOriginal(new Repeater(run, new SideHost()), shown);

  expect(shown.ledger.atRisk).toBeGreaterThan(300);
  expect(listed.harm).toMatchObject({ atRisk: shown.ledger.atRisk, isStable: false });
  expect(describeBasis(t, listed)).toMatch(
    /^This run is measured at \+70\.0 s\. Its loss is still/,
  );
  expect([shown, shownAt(run, 80)].map((one) => isListCurrent(listed, one))).toEqual([true, false]);
});

test('a run whose harm has ended is measured when it becomes stable', async () => {
  const run = runOf(['5 kill A', '12 restart A'], SENTINEL);
  const listed = await repeatOriginal(new Repeater(run, new SideHost()), shownAt(run, 40));

  expect(describeBasis(t, listed)).toMatch(/^This run is stable at \+[12]\d\.0 s\. Each row/);
});

test('a verdict names the harm that fell, and a reason says how many of the writes it covers', async () => {
  const run = splitBrainOf(['20 heal']);
  const changed = withChange(run, { kind: 'other', settings: ['down-after-milliseconds 1000'] });
  const [before, after] = await sidesOf([run, changed]);
  const rowOf = (outageUs: number): string => {
    const harm = { ...before.harm, outageUs };
    const result = describeResult(t, [before, { ...before, harm }], before.harm);
    return `${nameVerdict(t, compareHarm(before.harm, harm))} ${result}`;
  };

  expect(rowOf(before.harm.outageUs / 2)).toMatch(
    /^Shortens the outage\. The longest outage falls from .+ to .+\. The change has no clear effect on the loss\.$/,
  );
  expect(describeResult(t, [before, after], before.harm)).toMatch(
    new RegExp(
      `explains (\\d+) of the ${countUnsafe(after.harm)} writes lost or at risk\\. \\1 ack`,
    ),
  );
});
