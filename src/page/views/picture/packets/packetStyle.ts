/**
 * The colour and shape of each kind of message. The important kinds can be told apart by shape
 * alone.
 */
import { PacketKind } from '../../../../model/protocol/Frame.ts';
import type { Palette } from '../../../ui/palette.ts';

export function colourOfKind({ colour }: Palette, kind: number, isFailureReport: boolean): string {
  switch (kind) {
    case PacketKind.fail:
    case PacketKind.error:
      return colour.failed;
    case PacketKind.voteRequest:
    case PacketKind.vote:
    case PacketKind.sentinelRequest:
    case PacketKind.sentinelVote:
      return colour.vote;
    case PacketKind.replication:
      return colour.repl;
    case PacketKind.request:
    case PacketKind.reply:
    case PacketKind.redirect:
    case PacketKind.publish:
      return colour.client;
    default:
      return isFailureReport ? colour['suspect-mark'] : colour.gossip;
  }
}

/** Adds a packet's outline to the path. `angle` is its direction of travel. */
export function tracePacket(
  c: CanvasRenderingContext2D,
  kind: number,
  isFailureReport: boolean,
  x: number,
  y: number,
  angle: number,
): void {
  switch (kind) {
    case PacketKind.fail:
      return polygon(c, x, y, 6.5, 4, 0);
    case PacketKind.voteRequest:
    case PacketKind.vote:
    case PacketKind.sentinelRequest:
    case PacketKind.sentinelVote:
      return polygon(c, x, y, 7, 3, angle, LONG);
    case PacketKind.meet:
    case PacketKind.update:
      return polygon(c, x, y, 4.5, 4, Math.PI / 4);
    case PacketKind.replication:
      return polygon(c, x, y, 5, 4, Math.PI / 4);
    case PacketKind.redirect:
      return chevron(c, x, y, angle);
    case PacketKind.error:
      return cross(c, x, y);
    default:
      circle(c, x, y, isFailureReport ? 4 : kind >= PacketKind.replication ? 2.6 : 2.2);
  }
}

/** Whether a packet's outline turns with its direction of travel. */
export function isDirected(kind: number): boolean {
  return (
    kind === PacketKind.voteRequest ||
    kind === PacketKind.vote ||
    kind === PacketKind.sentinelRequest ||
    kind === PacketKind.sentinelVote ||
    kind === PacketKind.redirect
  );
}

/**
 * The factor by which a packet's triangle is elongated at the front, so that its direction is
 * visible in a still frame.
 */
const LONG = 1.5;

/**
 * Whether a packet is drawn hollow. Replies are hollow and requests are filled, except that a vote
 * is filled and a vote request is hollow.
 */
export function isHollow(kind: number): boolean {
  return (
    kind === PacketKind.pong ||
    kind === PacketKind.reply ||
    kind === PacketKind.voteRequest ||
    kind === PacketKind.sentinelRequest ||
    kind === PacketKind.redirect ||
    kind === PacketKind.error
  );
}

function circle(c: CanvasRenderingContext2D, x: number, y: number, r: number): void {
  c.moveTo(x + r, y);
  c.arc(x, y, r, 0, Math.PI * 2);
}

function polygon(
  c: CanvasRenderingContext2D,
  x: number,
  y: number,
  r: number,
  corners: number,
  turn: number,
  front = 1,
): void {
  for (let k = 0; k < corners; k++) {
    const angle = turn + (2 * Math.PI * k) / corners;
    if (k === 0) c.moveTo(x + r * front * Math.cos(angle), y + r * front * Math.sin(angle));
    else c.lineTo(x + r * Math.cos(angle), y + r * Math.sin(angle));
  }
  c.closePath();
}

/** Draws a chevron, the symbol of a redirection. */
function chevron(c: CanvasRenderingContext2D, x: number, y: number, angle: number): void {
  const ux = Math.cos(angle) * 6;
  const uy = Math.sin(angle) * 6;
  c.moveTo(x - ux - uy * 0.8, y - uy + ux * 0.8);
  c.lineTo(x + ux * 0.6, y + uy * 0.6);
  c.lineTo(x - ux + uy * 0.8, y - uy - ux * 0.8);
}

export function cross(c: CanvasRenderingContext2D, x: number, y: number, half = 3.5): void {
  c.moveTo(x - half, y - half);
  c.lineTo(x + half, y + half);
  c.moveTo(x - half, y + half);
  c.lineTo(x + half, y - half);
}
