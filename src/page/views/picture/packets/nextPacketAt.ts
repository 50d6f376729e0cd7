import { FrameHeader, PacketField } from '../../../../model/protocol/Frame.ts';
import type { Scene } from './Scene.ts';

/**
 * Returns the offset in `packets` of the next packet to arrive, or -1 if the run is playing or
 * nothing is in flight.
 */
export function nextPacketAt({ frame, isPlaying }: Pick<Scene, 'frame' | 'isPlaying'>): number {
  const next = frame.header[FrameHeader.nextPacket] ?? -1;
  return isPlaying || next < 0 || frame.packets.length === 0 ? -1 : next * PacketField.size;
}
