/**
 * Decides whether to draw individual packets or aggregated flows. The choice is stable, so the
 * display does not flicker between the two.
 */

export interface PacketTime {
  readonly isPlaying: boolean;
  /** Virtual seconds per wall-clock second, or 0 for as fast as possible. */
  readonly speed: number;
  /** The median one-way latency of node links or client links, whichever is higher, in µs. */
  readonly latencyUs: number;
}

/**
 * The minimum time that a packet must be on screen to be drawn individually, about one animation
 * frame. A packet that is in flight for a shorter time would be seen only by chance.
 */
export const SEEN_MS = 20;

/**
 * Packets are shown individually when the run is paused, or when they are in flight long enough to
 * be seen.
 */
export function showsSinglePackets({ isPlaying, speed, latencyUs }: PacketTime): boolean {
  if (!isPlaying) return true;
  return speed > 0 && latencyUs / 1_000 / speed >= SEEN_MS;
}
