/** Benchmarks a long experiment's run: the default cluster with one request a second. */
import { finish, Sandbox } from '../../src/analysis/runs/Sandbox.ts';
import { HOUR_US, SECOND_US } from '../../src/model/base/timeUnits.ts';
import { readSettings } from '../../src/model/formats/settings/readSettings.ts';
import { DEFAULT_SETUP } from '../../src/model/formats/setup/defaultSetup.ts';
import { expandSetup } from '../../src/model/formats/setup/expandSetup.ts';
import type { TimedInput } from '../../src/model/protocol/WorldInput.ts';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import { collectedHeap } from './benchPeers.ts';
import type { Clock } from './measureSlices.ts';

const POWER_OFF_US = 600 * SECOND_US;
const REPORT_HOURS = 24;

/**
 * Cuts the power of the next machine for ten minutes in every hour. Returns a row for each simulated
 * day, with the totals since the start of the run.
 */
export function measureDays(hours: number, nowMs: Clock): Record<string, number>[] {
  const { setup } = readSettings(expandSetup(DEFAULT_SETUP), 'clients 1; rate 1');
  const sandbox = Sandbox.ofSetup(engineApi, setup);
  const cuts = Array.from({ length: hours }, (_, hour) =>
    powerCut(hour % setup.processes.length, (hour + 0.5) * HOUR_US),
  );
  sandbox.schedule(cuts.flat());
  const rows = [];
  let cpuMs = 0;
  while (sandbox.nowUs < hours * HOUR_US) {
    const endUs = Math.min(hours * HOUR_US, sandbox.nowUs + REPORT_HOURS * HOUR_US);
    const startMs = nowMs();
    while (sandbox.nowUs < endUs) finish(sandbox.runTo(sandbox.nowUs + SECOND_US));
    cpuMs += nowMs() - startMs;
    rows.push({
      hours: endUs / HOUR_US,
      cpuSeconds: cpuMs / 1_000,
      events: sandbox.eventCount,
      outages: sandbox.summarize().availability.outages.length,
      heapMb: collectedHeap() / 1e6,
    });
  }
  return rows;
}

function powerCut(node: number, atUs: number): TimedInput[] {
  return [
    { atUs, input: { type: 'host.powerCut', node } },
    { atUs: atUs + POWER_OFF_US, input: { type: 'host.powerOn', node } },
  ];
}
