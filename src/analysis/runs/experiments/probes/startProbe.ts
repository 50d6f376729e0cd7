/** Takes the measurements that a run's summaries do not contain, for the metrics that its plan asks for. */
import { isFieldMetric } from '../../../../model/formats/questions/fieldMetrics.ts';
import type { RequestedMetricName } from '../../../../model/formats/questions/metrics.ts';
import type { RunMetrics, RunPlan } from '../../../../model/protocol/Measuring.ts';
import type { RunSummary } from '../../../../model/protocol/Summary.ts';
import type { TimedInput } from '../../../../model/protocol/WorldInput.ts';
import type { Sandbox } from '../../Sandbox.ts';
import { availabilityMeter } from './availabilityMeter.ts';
import { busMeter } from './busMeter.ts';
import { convergenceMeter } from './convergenceMeter.ts';
import { fieldMeter } from './fieldMeter.ts';
import { lostKeysMeter } from './lostKeysMeter.ts';
import type { MetricMeter, ProbedRun, Readings } from './MetricMeter.ts';
import { fullSyncMeter, lagMeter } from './replicationMeters.ts';
import { stalenessMeter } from './stalenessMeter.ts';

export interface RunProbe {
  /** Call this after every simulated second. It does nothing once the window has ended. */
  readonly sample: () => void;
  /** Freezes the metrics that describe the measured time. Further calls do nothing. */
  readonly endWindow: () => void;
  /** Ends the window if it is still open, and adds the metrics that judge losses. */
  readonly read: (last: RunSummary) => Pick<RunMetrics, 'probed'>;
}

const METERS: Readonly<Record<RequestedMetricName, (run: ProbedRun) => MetricMeter>> = {
  busMessagesPerSecond: busMeter,
  busBytesPerSecond: busMeter,
  convergenceS: convergenceMeter,
  staleReadPercent: stalenessMeter,
  p99StalenessMs: stalenessMeter,
  replicationLagMs: lagMeter,
  fullSyncs: fullSyncMeter,
  lostKeysPercent: lostKeysMeter,
};

/** @param sandbox the run at `plan.faultUs`, where the measured time starts */
export function startProbe(
  sandbox: Sandbox,
  plan: RunPlan,
  script: readonly TimedInput[],
): RunProbe {
  const { metrics = [] } = plan;
  const starts = new Set([
    availabilityMeter,
    ...Object.entries(METERS).flatMap(([name, start]) => (metrics.includes(name) ? start : [])),
    ...(metrics.some(isFieldMetric) ? [fieldMeter] : []),
  ]);
  const meters = [...starts].map((start) => start({ sandbox, plan, script }));
  let ofWindow: readonly Readings[] | null = null;
  const sample = (): void => {
    if (ofWindow === null) for (const meter of meters) meter.sample?.();
  };
  const endWindow = (): readonly Readings[] => {
    sample();
    return (ofWindow ??= meters.map((meter) => meter.endWindow?.() ?? {}));
  };
  const read = (): Pick<RunMetrics, 'probed'> => {
    const readings = [...endWindow(), ...meters.map((meter) => meter.endRun?.() ?? {})];
    return { probed: toStored(readings, ['availabilityPercent', ...metrics]) };
  };
  return { sample, endWindow, read };
}

function toStored(
  readings: readonly Readings[],
  names: readonly string[],
): NonNullable<RunMetrics['probed']> {
  return Object.fromEntries(
    readings
      .flatMap((one) => Object.entries(one))
      .filter(([name, value]) => names.includes(name) && !Number.isNaN(value))
      .map(([name, value]) => [name, value === Infinity ? null : value]),
  );
}
