/** Draws each packet where it is, which is possible when the run is slow or paused, or a link is slow. */
import { memoizeLast } from '../../../base/memoizeLast.ts';
import type { Box } from '../../../charts/cards/Box.ts';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { freePlaceOn, lengthOf, pointAlong, type Route } from '../../../charts/cards/route.ts';
import type { Router } from '../../../charts/cards/Router.ts';
import { nameAt } from '../../../protocol/deployment.ts';
import { PacketField, PacketKind } from '../../../protocol/Frame.ts';
import { palette } from '../../../ui/palette.ts';
import { ALWAYS_NEWS, isHeartbeat } from '../ring/heartbeats.ts';
import { messageWords } from '../ring/messageWords.ts';
import { nextPacketAt } from '../ring/nextPacketAt.ts';
import { colourOfKind, isHollow, tracePacket } from '../ring/packetStyle.ts';
import { packetName } from '../ring/packetWords.ts';
import type { Scene } from '../ring/Scene.ts';
import type { Link } from './CardsModel.ts';
import { placeLabels } from './placeLabels.ts';
import type { Fit } from './useFit.ts';

type Played = 'frame' | 'summary' | 'isPlaying' | 'slowSegment' | 'hasSinglePackets' | 'isSlow';

export interface Traffic extends Pick<Scene, Played> {
  readonly layout: CardsLayout;
  readonly router: Router;
  readonly links: readonly Link[];
  readonly fit: Fit;
  readonly selected: readonly number[];
  /** Whether the next message to arrive is named while the run is paused. */
  readonly isMain: boolean;
}

/** The packet symbols are designed for text of this size. */
const SYMBOL_PX = 10;
const LABELS_MAX = 4;

const memoizeLabels = memoizeLast<ReturnType<typeof placeLabels>>();

export function drawMessages(
  c: CanvasRenderingContext2D,
  traffic: Traffic,
  messages: readonly Message[],
): void {
  const { width, height, fontPx } = traffic.layout;
  c.clearRect(0, 0, width * fontPx, height * fontPx);
  for (const message of messages) drawPacket(c, traffic, message);
  const labelled = messages.filter(({ says }) => says !== '');
  if (labelled.length > 0 && labelled.length <= LABELS_MAX) drawLabels(c, traffic, labelled);
}

/** The messages' labels avoid those of the arrows. A vote whose arrow has a label gets no second one. */
function drawLabels(
  c: CanvasRenderingContext2D,
  traffic: Traffic,
  messages: readonly Message[],
): void {
  const { links, layout, router, fit } = traffic;
  const labels = memoizeLabels([links, layout, router, fit], () =>
    placeLabels(links, layout, router, fit),
  );
  const taken = [...router.obstacles, ...labels.map(({ box }) => box)];
  const isLabelled = ({ kind, from, to }: Message): boolean =>
    (kind === PacketKind.vote || kind === PacketKind.sentinelVote) &&
    labels.some(({ link }) => link.kind === 'vote' && link.from === from && link.to === to);
  for (const message of messages) if (!isLabelled(message)) drawLabel(c, traffic, message, taken);
}

interface Message {
  readonly from: number;
  readonly to: number;
  readonly route: Route;
  readonly kind: number;
  readonly progress: number;
  readonly colour: string;
  readonly isReport: boolean;
  /** Whether the message is drawn with the way that it has come. */
  readonly isNews: boolean;
  readonly says: string;
}

/** A routine heartbeat is drawn only for a selected node, or if it is the next message to arrive. */
export function messagesOf(traffic: Traffic): readonly Message[] {
  const { frame, selected, slowSegment, hasSinglePackets, isSlow, isMain, fit } = traffic;
  const next = isMain && slowSegment === null ? nextPacketAt(traffic) : -1;
  const messages: Message[] = [];
  for (let at = 0; at < frame.packets.length; at += PacketField.size) {
    const read = (field: number): number => frame.packets[at + field] ?? 0;
    const from = read(PacketField.from);
    const to = read(PacketField.to);
    const kind = read(PacketField.kind);
    if (!hasSinglePackets && !isSlow(from, to)) continue;
    const says = at === next ? nameMessage(traffic, at) : messageWords(traffic, at, fit.t);
    const isNews = says !== null || read(PacketField.hasNews) === 1 || ALWAYS_NEWS.has(kind);
    const isAsked = selected.includes(from) || selected.includes(to);
    if (!isNews && !isAsked && isHeartbeat(traffic, { from, to }, kind)) continue;
    const route = routeOfPacket(traffic, from, to);
    const progress = read(PacketField.progress);
    const isReport = read(PacketField.flagged) === 1;
    const colour = colourOfKind(palette(), kind, isReport);
    if (route)
      messages.push({
        from,
        to,
        route,
        kind,
        progress,
        colour,
        isReport,
        isNews,
        says: says ?? '',
      });
  }
  return messages;
}

/** A frame does not name a packet's instance, so the packet is drawn only if one instance uses its node. */
function routeOfPacket({ router, layout, links }: Traffic, from: number, to: number): Route | null {
  if (!layout.instances?.length || (from >= 0 && to >= 0)) return router.route(from, to);
  const [only, other] = links.filter(
    (link) => link.kind === 'client' && link.to === Math.max(from, to),
  );
  if (only === undefined || other !== undefined) return null;
  return from < 0 ? router.route(only.from, to) : router.route(from, only.from);
}

function nameMessage({ frame, summary: { nodes }, fit: { t } }: Traffic, at: number): string {
  const read = (field: number): number => frame.packets[at + field] ?? 0;
  const end = (field: number): string => nameAt(nodes, read(field), t('stage.clients'));
  const name = packetName(t, read(PacketField.kind), nodes[read(PacketField.about)]?.name ?? null);
  return `${end(PacketField.from)} → ${end(PacketField.to)}: ${name}`;
}

function drawPacket(
  c: CanvasRenderingContext2D,
  { layout, slowSegment }: Traffic,
  message: Message,
): void {
  const { route, kind, progress, colour, isReport, isNews, says } = message;
  const { fontPx } = layout;
  const { x, y, angle } = pointAlong(route, progress);
  c.save();
  // In slow motion, the messages of the current phase stand out.
  c.globalAlpha = slowSegment === null || slowSegment === 'pass' || says !== '' ? 1 : 0.35;
  [c.strokeStyle, c.lineWidth] = [colour, fontPx * (says === '' ? 0.07 : 0.14)];
  if (isNews) {
    c.setLineDash([lengthOf(route) * progress * fontPx, 1e6]);
    c.beginPath();
    for (const point of route) c.lineTo(point.x * fontPx, point.y * fontPx);
    c.stroke();
    c.setLineDash([]);
  }
  const scale = (fontPx / SYMBOL_PX) * (says === '' ? 1 : 1.25);
  c.translate(x * fontPx, y * fontPx);
  c.scale(scale, scale);
  c.beginPath();
  tracePacket(c, kind, isReport, 0, 0, angle);
  [c.fillStyle, c.lineWidth] = [isHollow(kind) ? palette().colour.paper : colour, 1.2];
  c.fill();
  c.stroke();
  c.restore();
}

/** A label follows its message. It is left out while it would cover other text. */
function drawLabel(
  c: CanvasRenderingContext2D,
  traffic: Traffic,
  message: Message,
  taken: Box[],
): void {
  const { layout, fit } = traffic;
  const { route, progress, says } = message;
  const { fontPx } = layout;
  const size = { width: fit.measure(says, true) + 1.2, height: 1.5 };
  const clear = Math.min(0.5, (size.width / 2 + 1.2) / lengthOf(route));
  const along = progress < 0.5 ? progress + clear : progress - clear;
  const box = freePlaceOn(route, along, size, taken, layout);
  if (box === null) return;
  taken.push(box);
  const [x, y, width, height] = [box.x, box.y, box.width, box.height].map((em) => em * fontPx) as [
    number,
    number,
    number,
    number,
  ];
  const { colour, sans } = palette();
  c.fillStyle = colour.ink;
  c.beginPath();
  c.roundRect(x, y, width, height, height / 2);
  c.fill();
  [c.font, c.textAlign, c.textBaseline] = [`600 ${fontPx}px ${sans}`, 'center', 'middle'];
  c.fillStyle = colour.paper;
  c.fillText(says, x + width / 2, y + height / 2 + 0.5);
}
