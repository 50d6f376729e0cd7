/** Reads and changes the number of writes per second of a workload. */
import type { WorkloadSetup } from '../../protocol/RunSetup.ts';

/** The clients that a workload without any gets when it is given a write rate. */
const FIRST_CLIENTS = { clients: 8, keySpace: 10_000, valueBytes: 64 };

/** @returns null if the workload replays recorded commands or has no rate limit */
export function writeRateOf(workload: WorkloadSetup): number | null {
  const { clients, ratePerSecond, readPercent, replay } = workload;
  if (replay !== null) return null;
  if (clients === 0 || readPercent === 100) return 0;
  return ratePerSecond === 0 ? null : (ratePerSecond * (100 - readPercent)) / 100;
}

/**
 * Changes the write rate. The read rate stays about the same, so that clients still notice a
 * failure quickly when they rarely write.
 */
export function withWriteRate(workload: WorkloadSetup, writes: number): WorkloadSetup {
  const { clients, ratePerSecond, readPercent } = workload;
  const reads = clients === 0 ? 0 : (ratePerSecond * readPercent) / 100;
  if (writes === 0)
    return reads < 1
      ? { ...workload, clients: 0 }
      : { ...workload, readPercent: 100, ratePerSecond: Math.round(reads) };
  const writePercent = Math.max(1, Math.round((100 * writes) / (writes + reads)));
  return {
    ...workload,
    ...(clients === 0 &&
      (workload.keySpace > 1 ? { clients: FIRST_CLIENTS.clients } : FIRST_CLIENTS)),
    readPercent: 100 - writePercent,
    ratePerSecond: Math.round((100 * writes) / writePercent),
  };
}
