import { SEEN_MS, showsSinglePackets } from '../../../charts/packets/showsSinglePackets.ts';
import { slowLinks } from '../../../charts/packets/slowLinks.ts';
import type { RunState } from '../../../store/run.ts';
import type { Scene } from './Scene.ts';

/** Determines which packets are visible in flight at this speed and network latency. */
export function packetsOf(
  { setup, summary }: Pick<RunState, 'setup' | 'summary'>,
  speed: number,
  isPlaying: boolean,
): Pick<Scene, 'hasSinglePackets' | 'isSlow'> {
  const latencyUs = Math.max(setup?.network.latencyUs ?? 0, setup?.network.clientLatencyUs ?? 0);
  const leastUs = speed > 0 ? SEEN_MS * 1_000 * speed : Infinity;
  return {
    hasSinglePackets: showsSinglePackets({ speed, latencyUs, isPlaying }),
    isSlow: slowLinks(summary?.reachability.faults ?? [], leastUs),
  };
}
