import { isSentinel } from '../../../../model/protocol/deployment.ts';
import { CLIENT_END, PacketKind } from '../../../../model/protocol/Frame.ts';
import type { Scene } from './Scene.ts';

interface Ends {
  readonly from: number;
  readonly to: number;
}

/** Whether traffic is a cluster bus PING or PONG, or part of a Sentinel's monitoring. */
export function isHeartbeat(
  { summary: { nodes } }: Pick<Scene, 'summary'>,
  ends: Ends,
  kind: number,
): boolean {
  if (kind === PacketKind.ping || kind === PacketKind.pong) return true;
  if (kind === PacketKind.sentinelRequest || kind === PacketKind.sentinelVote) return false;
  if (ends.from === CLIENT_END || ends.to === CLIENT_END) return false;
  return isSentinel(nodes[ends.from]) || isSentinel(nodes[ends.to]);
}
