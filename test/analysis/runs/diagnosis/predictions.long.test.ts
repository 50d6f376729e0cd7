/** A harmless repair is offered at once. Its prediction is a difference, and applies only to one state. */
import { expect, test } from 'vitest';
import {
  repairButtons,
  isPremature,
  type Repair,
  type RepairButton,
} from '../../../../src/analysis/runs/headline/repairs.ts';
import type { Diagnosis } from '../../../../src/model/protocol/Diagnosis.ts';
import { runOf } from '../../../support/pairs/pairBench.ts';
import { diagnosed, last, situationAt } from './diagnosed.ts';
import type { Incident } from './incidents.ts';

const HEAL: Repair = { action: 'heal', nodes: [] };
const RESTART_A: Repair = { action: 'restart', nodes: [0] };
const NO_WARNINGS = { offers: [], hazards: [], versionWarnings: [] };
const ISOLATE_A = '3 cut A from B, C, A/1, B/1, C/1';

function incidentOf(settings: string, faults: readonly string[], atS: number): Incident {
  return { ...runOf(faults, `clients 2; rate 40; ${settings}`), atUs: atS * 1_000_000 };
}

function buttonsOf(
  incident: Incident,
  repair: Repair,
  known: Diagnosis | null = last(incident),
): readonly RepairButton[] {
  return repairButtons(NO_WARNINGS, situationAt(incident), known, [repair]);
}

test('healing a partition has a warning before its test, and then has its cost', () => {
  const incident = incidentOf('', [ISOLATE_A], 9);
  const { atRisk } = situationAt(incident).summary.ledger;

  expect(buttonsOf(incident, HEAL, null)).toEqual([
    { does: HEAL, isRecommended: false, prediction: null, mayLoseData: true },
  ]);
  expect(atRisk).toBeGreaterThan(0);
  expect(buttonsOf(incident, HEAL)).toMatchObject([
    { does: HEAL, prediction: { keepsData: false, effect: { lostWrites: atRisk } } },
  ]);
});

test.each([
  ['', ['3 kill A', '3 kill B'], RESTART_A, true],
  ['mode standalone', ['3 kill A'], RESTART_A, true],
  ['mode sentinel', ['3 kill S1', '3 kill S2', '3 kill A'], RESTART_A, true],
  ['', ['3 kill A'], RESTART_A, false],
  ['', ['3 kill A/1'], { action: 'restart', nodes: [3] }, false],
  ['', ['3 cut A/1 from A'], HEAL, false],
] as const)(
  'an untested repair has a warning if its test would find harm: %s %j',
  (settings, faults, repair, isRisky) => {
    const incident = incidentOf(settings, faults, 10);

    expect(buttonsOf(incident, repair, null)[0]?.mayLoseData).toBe(isRisky);
    expect(buttonsOf(incident, repair)[0]).toMatchObject({
      mayLoseData: false,
      prediction: { keepsData: !isRisky },
    });
  },
);

test.each([
  ['', ['3 kill A', '3 kill B'], RESTART_A, true],
  ['', [ISOLATE_A], HEAL, true],
  ['mode standalone; replicas 1', ['3 kill A', '4 A/1> REPLICAOF NO ONE'], RESTART_A, true],
  ['', ['3 kill A'], RESTART_A, false],
])(
  'only a destructive repair waits for the whole diagnosis: %s %j',
  (settings, faults, repair, waits) => {
    const incident = incidentOf(settings, faults, 10);
    const situation = situationAt(incident);

    for (const known of [null, ...diagnosed(incident)]) {
      const buttons = repairButtons(NO_WARNINGS, situation, known, [repair]).slice(0, 1);

      expect(buttons.map((one) => isPremature(one, situation, known))).toEqual([
        waits && known?.isComplete !== true,
      ]);
    }
  },
);

test('a restart is not blamed for the writes that a stale master is about to lose @costly', () => {
  const faults = ['8 kill A', '15 cut A/1 from A, A/2, S1, S2, S3', '22 heal'];
  const [button] = buttonsOf(incidentOf('mode sentinel', faults, 24), RESTART_A);

  expect(button?.prediction?.effect.lostAnyway).toBeGreaterThan(0);
  expect(button).toMatchObject({ isRecommended: false, prediction: { effect: { lostWrites: 0 } } });
});

test('restarting a replica is not said to end an outage', () => {
  const [button] = buttonsOf(incidentOf('', ['3 kill A/1'], 6), { action: 'restart', nodes: [3] });

  expect(button?.prediction).toMatchObject({
    keepsData: true,
    effect: { recoveryByWaitingUs: null, downtimeUs: 0 },
  });
});

test('a promotion drops the prediction, and keeps the button', () => {
  const before = incidentOf('', ['3 kill A'], 4);
  const known = last(before);
  const predictionAt = (atS: number): unknown =>
    buttonsOf({ ...before, atUs: atS * 1_000_000 }, RESTART_A, known)[0]?.prediction;

  expect(predictionAt(4.5)).toMatchObject({ remedy: { kind: 'restart' } });
  expect(predictionAt(10)).toBeNull();
});

test('after a promotion by hand, REPLICAOF is recommended, and a restart is known to split the shard', () => {
  const incident = incidentOf('mode standalone', ['3 kill A', '3 A/1> REPLICAOF NO ONE'], 6);
  const hazards = situationAt(incident).summary.hazards ?? [];

  expect(
    repairButtons({ ...NO_WARNINGS, hazards }, situationAt(incident), last(incident), [RESTART_A]),
  ).toMatchObject([
    { isRecommended: false, prediction: { keepsData: false, effect: { addsMaster: true } } },
    {
      isRecommended: true,
      does: { remedy: { line: expect.stringMatching(/^REPLICAOF /), nodes: [2] } },
    },
  ]);
});

test('a changed state removes a recommended promotion, and leaves a setting as not tested', () => {
  const changed = (incident: Incident): readonly RepairButton[] =>
    repairButtons(NO_WARNINGS, situationAt({ ...incident, atUs: 2_000_000 }), last(incident));

  expect(changed(incidentOf('mode standalone', ['8 kill A'], 11))).toEqual([]);
  expect(
    changed(incidentOf('mode standalone', ['8 A> CONFIG SET min-replicas-to-write 5'], 11)),
  ).toMatchObject([{ does: { remedy: { kind: 'set' } }, isRecommended: false, prediction: null }]);
});
