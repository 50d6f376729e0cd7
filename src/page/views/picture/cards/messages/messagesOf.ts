/** Lists the packets that can be seen, which they can when the run is slow or paused, or a link is slow. */
import type { CardsLayout } from '../../../../charts/cards/CardsLayout.ts';
import type { Route } from '../../../../charts/cards/route.ts';
import type { Router } from '../../../../charts/cards/Router.ts';
import { nameAt } from '../../../../../model/protocol/deployment.ts';
import { FrameHeader, PacketField, PacketKind } from '../../../../../model/protocol/Frame.ts';
import { drops } from '../../../../../model/protocol/network/Reachability.ts';
import { palette } from '../../../../ui/palette.ts';
import { isHeartbeat } from '../../packets/heartbeats.ts';
import { messageWords } from '../../packets/messageWords.ts';
import { nextPacketAt } from '../../packets/nextPacketAt.ts';
import { colourOfKind } from '../../packets/packetStyle.ts';
import { packetName } from '../../packets/packetWords.ts';
import type { Scene } from '../../packets/Scene.ts';
import type { CardLink } from '../CardsModel.ts';
import { sentinelPhrase, wordingOn } from './sentinelWords.ts';
import type { Fit } from '../useFit.ts';
import { CONSOLE_END } from '../../../../charts/cards/clientEnds.ts';

type Played = 'frame' | 'summary' | 'isPlaying' | 'slowSegment' | 'hasSinglePackets' | 'isSlow';

export interface CardsTraffic extends Pick<Scene, Played> {
  readonly layout: CardsLayout;
  readonly router: Router;
  readonly links: readonly CardLink[];
  readonly fit: Fit;
  readonly selected: readonly number[];
  /** Whether the next message to arrive is named while the run is paused. */
  readonly isMain: boolean;
  /** Absent if the run's messages cannot be captured, as in a comparison or a large cluster. */
  readonly hasNews?: ((packet: SentPacket) => boolean) | undefined;
}

/** A packet between two nodes that is in flight at `nowUs`. */
export interface SentPacket {
  readonly from: number;
  readonly to: number;
  readonly sentUs: number;
  readonly nowUs: number;
}

export interface DrawnMessage {
  readonly from: number;
  readonly to: number;
  readonly route: Route;
  readonly kind: number;
  readonly progress: number;
  readonly travelUs: number;
  readonly colour: string;
  readonly isReport: boolean;
  /** Whether the message is drawn with the way that it has come. */
  readonly isNews: boolean;
  readonly says: string;
  /** Whether it is a question, a vote request or a vote between two Sentinels, which has room of its own. */
  readonly isOfSentinels: boolean;
}

/** A routine heartbeat is drawn only for a selected node, or if it is the next message to arrive. */
export function messagesOf(traffic: CardsTraffic): readonly DrawnMessage[] {
  const { frame, selected, slowSegment, hasSinglePackets, isSlow, isMain, fit } = traffic;
  const next = isMain && slowSegment === null ? nextPacketAt(traffic) : -1;
  const messages: DrawnMessage[] = [];
  for (let at = 0; at < frame.packets.length; at += PacketField.size) {
    const read = (field: number): number => frame.packets[at + field] ?? 0;
    const from = read(PacketField.from);
    const to = read(PacketField.to);
    const kind = read(PacketField.kind);
    if (!hasSinglePackets && !isSlow(from, to)) continue;
    if (isDropped(traffic, from, to, kind)) continue;
    const says = at === next ? nameMessage(traffic, at) : messageWords(traffic, at, fit.t);
    const phrase = sentinelPhrase(traffic, at);
    const isNews = says !== null || phrase !== null || hasNewsAt(traffic, at);
    const isAsked = selected.includes(from) || selected.includes(to);
    if (!isNews && !isAsked && isHeartbeat(traffic, { from, to }, kind)) continue;
    const route = routeOfPacket(traffic, from, to, read(PacketField.isTyped) === 1);
    const progress = read(PacketField.progress);
    const isQuestion = phrase?.key === 'cards.askDown';
    const isReport = read(PacketField.flagged) === 1 || isQuestion;
    // A question has the colour of a failure report, and not that of a client's request.
    const colour = colourOfKind(palette(), isQuestion ? PacketKind.ping : kind, isReport);
    if (route)
      messages.push({
        from,
        to,
        route,
        kind,
        progress,
        travelUs: read(PacketField.travelUs),
        colour,
        isReport,
        isNews,
        says: phrase === null ? (says ?? '') : wordingOn(traffic, phrase, route),
        isOfSentinels: phrase !== null,
      });
  }
  return messages;
}

function hasNewsAt({ frame, hasNews }: CardsTraffic, at: number): boolean {
  const read = (field: number): number => frame.packets[at + field] ?? 0;
  const from = read(PacketField.from);
  const to = read(PacketField.to);
  if (from < 0 || to < 0 || read(PacketField.kind) === PacketKind.replication) return false;
  const nowUs = frame.header[FrameHeader.nowUs] ?? 0;
  const sentUs = nowUs - read(PacketField.progress) * read(PacketField.travelUs);
  return hasNews?.({ from, to, sentUs, nowUs }) === true;
}

/** The engine drops a packet only when it would arrive, but it must not be seen crossing a partition. */
function isDropped({ summary }: CardsTraffic, from: number, to: number, kind: number): boolean {
  const { reachability, slots } = summary;
  const { cutFromClients, cutFromInstances = [cutFromClients] } = reachability;
  if (from < 0 || to < 0) return cutFromInstances.every((cut) => cut.includes(Math.max(from, to)));
  const isBus = slots !== undefined && (kind <= PacketKind.update || kind === PacketKind.publish);
  return drops(reachability, from, to, isBus ? 'bus' : 'data');
}

/** A frame does not name a packet's instance, so the packet is drawn only if one arrow leads to its node. */
function routeOfPacket(
  traffic: CardsTraffic,
  from: number,
  to: number,
  isTyped: boolean,
): Route | null {
  const { router, links, summary } = traffic;
  if (from >= 0 && to >= 0) return router.route(from, to);
  const routeAt = (end: number): Route | null =>
    from < 0 ? router.route(end, to) : router.route(from, end);
  if (isTyped && links.some((link) => link.from === CONSOLE_END)) return routeAt(CONSOLE_END);
  if ((summary.clients.instances?.length ?? 1) === 1 && !traffic.layout.isDense)
    return router.route(from, to);
  const [only, other] = links.filter(
    (link) => link.kind === 'client' && link.from !== CONSOLE_END && link.to === Math.max(from, to),
  );
  if (only === undefined || other !== undefined) return null;
  return routeAt(only.from);
}

function nameMessage({ frame, summary: { nodes }, fit: { t } }: CardsTraffic, at: number): string {
  const read = (field: number): number => frame.packets[at + field] ?? 0;
  const end = (field: number): string => nameAt(nodes, read(field), t('stage.clients'));
  const name = packetName(t, read(PacketField.kind), nodes[read(PacketField.about)]?.name ?? null);
  return `${end(PacketField.from)} → ${end(PacketField.to)}: ${name}`;
}
