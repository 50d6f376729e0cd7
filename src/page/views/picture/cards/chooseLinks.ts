/** Chooses the links that are drawn, which depends on the size of the cards and on the selection. */
import { CONSOLE_END, instanceAt } from '../../../charts/cards/clientEnds.ts';
import type { Route } from '../../../charts/cards/route.ts';
import type { Router } from '../../../charts/cards/Router.ts';
import type { CardsModel, CardLink } from './CardsModel.ts';

/** @param node the only selected node, or -1 */
export function chooseLinks(
  model: CardsModel,
  isDense: boolean,
  node: number,
  chosen: readonly [number, number] | null,
  highlighted: readonly (readonly [number, number])[] = [],
): readonly CardLink[] {
  // The selected node's own lines take the place of its heartbeats.
  const isReplaced = (link: CardLink): boolean =>
    link.kind === 'heartbeat' &&
    (link.from === node ||
      link.to === node ||
      [chosen ?? [], ...highlighted].some((ends) => joins(link, ends)));
  const isDrawn = (link: CardLink): boolean => {
    const { kind, from, to } = link;
    if ([node, CONSOLE_END].some((end) => end !== -1 && (from === end || to === end))) return true;
    if (highlighted.some((ends) => joins(link, ends))) return true;
    // The gap stands for the clients' connections and the Sentinels' lines that it cuts.
    if (kind !== 'replication' && isCutByPartition(model, link)) return false;
    return !isDense || (kind !== 'vote' && kind !== 'report' && kind !== 'heartbeat');
  };
  const links = model.links.filter((link) => isDrawn(link) && !isReplaced(link));
  const hasPeers = !isDense || model.bar.kind !== 'slots';
  const wanted = chosen ? [chosen, ...highlighted] : highlighted;
  return [...peerLinks({ ...model, links }, hasPeers ? node : -1, wanted), ...links];
}

function isCutByPartition(
  { bands, cards, instances, staging }: CardsModel,
  link: CardLink,
): boolean {
  const { from, to, state } = link;
  const sideOf = (node: number): number => bands.findIndex(({ nodes }) => nodes.includes(node));
  if (state !== 'broken' || bands.length < 2) return false;
  if (from >= 0) return sideOf(from) !== sideOf(to);
  if (staging?.hasConsole) return false;
  const side = instances[Math.max(0, instanceAt(from))]?.band ?? -1;
  const isRunning = cards.some(({ node, look }) => node === to && look !== 'stopped');
  return side < 0 ? isRunning : side !== sideOf(to);
}

/** Heartbeats take the short way between two masters of one column, and are not drawn otherwise. */
export function routeOf(
  router: Router,
  { kind, from, to }: Pick<CardLink, 'kind' | 'from' | 'to'>,
): Route | null {
  return kind === 'heartbeat' ? router.straight(from, to) : router.route(from, to);
}

export function joins({ from, to }: CardLink, ends: readonly number[]): boolean {
  return ends.includes(from) && ends.includes(to);
}

/** The other connections of the selected node that are not cut, and the `wanted` links. */
function peerLinks(
  { bands, cards, links, bar }: CardsModel,
  node: number,
  wanted: readonly (readonly [number, number])[],
): readonly CardLink[] {
  const isSentinel = (one: number): boolean =>
    cards.some((card) => card.node === one && card.shard < 0);
  const running = cards.flatMap((card) => (card.look === 'stopped' ? [] : card.node));
  const band = bands.find(({ nodes }) => nodes.includes(node) && running.includes(node));
  const isCut = (from: number, to: number): boolean =>
    cards.some((card) => card.node === from && card.cuts.some(({ peers }) => peers.includes(to)));
  const side = running.filter((peer) => band?.nodes.includes(peer) && !isCut(node, peer));
  const peers = side.filter((peer) => bar.kind === 'slots' || isSentinel(peer) || isSentinel(node));
  return [...peers.map((peer) => [node, peer] as const), ...wanted]
    .filter(
      ([from, to], at, all) =>
        all.findIndex((one) => one.includes(from) && one.includes(to)) === at,
    )
    .filter((ends) => ends[0] !== ends[1] && !links.some((link) => joins(link, ends)))
    .map(([from, to]) => ({
      from,
      to,
      kind: 'peer',
      ...(isCut(from, to) ? { state: 'broken', isCut: true } : { state: 'up' }),
    }));
}
