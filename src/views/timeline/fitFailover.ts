/** Fits the view to a failover, from its fault to its last measured phase. */
import type { FailoverPhases } from '../../protocol/Summary.ts';
import { currentFailover } from '../../analysis/headline/currentFailover.ts';
import { runStore } from '../../store/run.ts';
import { runClock } from '../../store/time/runClock.ts';
import { showInterval } from './camera.ts';

export function fitLastFailover(): void {
  const current = currentFailover(runStore.getState().summary?.failovers ?? []);
  if (current !== null) fitFailover(current);
}

function fitFailover(failover: FailoverPhases): void {
  const { faultAtUs, wonAtUs, writeOkAtUs } = failover;
  const last = Math.max(faultAtUs, wonAtUs, writeOkAtUs, ...momentsOf(failover));
  const end = failover.outcome === 'running' ? Math.max(last, runClock().nowUs) : last;
  showInterval(faultAtUs, Math.max(end, faultAtUs + 1_000_000));
}

function momentsOf(failover: FailoverPhases): readonly number[] {
  if (failover.by === 'sentinels')
    return [failover.sdownAtUs, failover.odownAtUs, failover.switchedAtUs];
  const { firstPfailAtUs, failAtUs, startedAtUs, spreadAtUs } = failover;
  return [firstPfailAtUs, failAtUs, startedAtUs, spreadAtUs];
}
