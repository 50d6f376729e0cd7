/** The display names of messages. Redis's own names are not translated. */
import type { T } from '../../shared/language/useT.ts';
import { PacketKind } from '../../../../model/protocol/Frame.ts';

const NAMES: Readonly<Record<number, string>> = {
  [PacketKind.ping]: 'PING',
  [PacketKind.pong]: 'PONG',
  [PacketKind.meet]: 'MEET',
  [PacketKind.fail]: 'FAIL',
  [PacketKind.voteRequest]: 'FAILOVER_AUTH_REQUEST',
  [PacketKind.vote]: 'FAILOVER_AUTH_ACK',
  [PacketKind.update]: 'UPDATE',
  [PacketKind.sentinelRequest]: 'IS-MASTER-DOWN-BY-ADDR',
  [PacketKind.redirect]: 'MOVED / ASK',
  [PacketKind.publish]: 'PUBLISH',
};

const OTHERS = {
  [PacketKind.replication]: 'stage.packet_replication',
  [PacketKind.request]: 'stage.packet_request',
  [PacketKind.reply]: 'stage.packet_reply',
  [PacketKind.error]: 'stage.packet_error',
  [PacketKind.sentinelVote]: 'stage.packet_vote',
} as const;

/** @param about the name of the node whose failure the message reports or asks about, or null */
export function packetName(t: T, kind: number, about: string | null): string {
  const key = OTHERS[kind as keyof typeof OTHERS];
  const name = NAMES[kind] ?? (key === undefined ? t('stage.packet_other') : t(key));
  if (about === null) return name;
  if (kind === PacketKind.request) return `${NAMES[PacketKind.sentinelRequest]} ${about}`;
  return kind === PacketKind.fail ? `${name} ${about}` : t('stage.packetReports', { name, about });
}
