/** Sorts the nodes into the picture's columns: sites, machines and the sides of a partition. */
import {
  sidesAmong,
  isCutFromSide,
  type NodeGroup,
} from '../../../../model/protocol/network/Reachability.ts';
import { containerAround } from '../../../store/lab/labMachines.ts';
import { behaviourOf } from '../../../store/behaviourOf.ts';
import type { ShownMachine } from '../../../store/RunBehaviour.ts';
import type { Band, CardsModel } from './CardsModel.ts';
import type { CardsMoment } from './CardsMoment.ts';
import { say, type Phrase } from './Phrase.ts';
import { describeSiteLinks } from './readSites.ts';
import type { Site } from '../../../store/sites.ts';
import { formatSlots } from '../../../../model/base/slotIntervals.ts';

type Bands = Pick<CardsModel, 'bands' | 'places' | 'placeNames'>;

/** More machines or networks than this are badges on the cards. */
const PLACES_MAX = 4;
/** More slot ranges than this are too many for a tooltip. The *Slots* tab shows them. */
const RANGES_MAX = 24;

/**
 * @param nodes all nodes, or those of one shard or of a lesson step
 * @param sites the sites that the picture draws as regions
 */
export function readBands(moment: CardsMoment, nodes: NodeGroup, sites: readonly Site[]): Bands {
  const bandOf = (members: NodeGroup, heading: readonly Phrase[]): Band => ({
    nodes: members,
    heading,
    view: describeView(moment, members),
  });
  const isWhole = nodes.length === moment.present.length;
  const sides = orderSides(moment, sidesAmong(moment.network, nodes), sites);
  const bands = sides.map((side, at): Band => {
    if (sides.length === 1) return bandOf(side, []);
    const voters = isWhole ? countVoters(moment, side) : null;
    return { ...bandOf(side, describeSide(moment, sides, at, isWhole)), ...(voters && { voters }) };
  });
  if (sites.length > 0) {
    const regions = bands.flatMap((side, at) =>
      sites.flatMap(({ number, nodes: own }) => {
        const members = side.nodes.filter((node) => own.includes(node));
        if (members.length === 0) return [];
        const name = say('cards.site', 'strong', { number });
        const facts = isWhole ? describeRegion(moment, sites, side, members) : [];
        return { ...bandOf(members, [name, ...facts]), site: number, side: at };
      }),
    );
    const placeNames = moment.facts.map(
      (_, node) => regions.find((region) => region.nodes.includes(node))?.heading[0] ?? null,
    );
    return { bands, places: regions, placeNames };
  }
  const places = placesOf(moment);
  const hasPlaces = isWhole && sides.length === 1 && places.length <= PLACES_MAX;
  return {
    bands,
    places: (hasPlaces ? places : []).map(({ members, name }) =>
      bandOf(members, [name, ...describeVoters(moment, members)]),
    ),
    placeNames: moment.facts.map((_, node) =>
      nodes.includes(node) ? (places.find((one) => one.badged.includes(node))?.name ?? null) : null,
    ),
  };
}

function hasNoClients({ network, instances }: CardsMoment, side: NodeGroup): boolean {
  return instances.every((one) => isCutFromSide(network, one, side));
}

/** Sites stay in their order, and so do the sides that a gesture has made. Otherwise, the clients' side comes first, and then the larger one. */
function orderSides(
  moment: CardsMoment,
  sides: readonly NodeGroup[],
  sites: readonly Site[],
): readonly NodeGroup[] {
  const firstSiteOf = (side: NodeGroup): number =>
    sites.findIndex(({ nodes }) => nodes.some((node) => side.includes(node)));
  const isFirst = (side: NodeGroup): number => Number(side.includes(moment.run.leftNode ?? -1));
  return sides.toSorted(
    (a, b) =>
      firstSiteOf(a) - firstSiteOf(b) ||
      isFirst(b) - isFirst(a) ||
      Number(isCutFromSide(moment.network, 0, a)) - Number(isCutFromSide(moment.network, 0, b)) ||
      b.length - a.length ||
      (a[0] ?? 0) - (b[0] ?? 0),
  );
}

/** The nodes that decide about a failover: the masters that own slots, or the Sentinels. */
function votersOf({ isCluster, owners, facts, present }: CardsMoment): NodeGroup {
  return isCluster ? [...owners] : present.filter((node) => facts[node]?.isSentinel);
}

function countVoters(moment: CardsMoment, side: NodeGroup): Band['voters'] {
  const voters = votersOf(moment);
  const here = voters.filter((node) => side.includes(node) && moment.isRunning(node));
  return voters.length > 0 ? { have: here.length, all: voters.length } : undefined;
}

export function describeSide(
  moment: CardsMoment,
  sides: readonly NodeGroup[],
  at: number,
  isWhole: boolean,
): readonly Phrase[] {
  const [side = [], voters] = [sides[at], isWhole ? votersOf(moment) : []];
  const hasMajority = (one: NodeGroup): boolean =>
    voters.filter((node) => one.includes(node) && moment.isRunning(node)).length * 2 >
    voters.length;
  const verdict = hasMajority(side) ? 'majority' : sides.some(hasMajority) ? 'minority' : 'none';
  const isClosed = hasNoClients(moment, side);
  return [
    say(`cards.side_${voters.length > 0 ? verdict : 'plain'}`, 'strong', { number: at + 1 }),
    ...(isClosed ? [say('cards.noClients', 'quiet')] : []),
    ...(isWhole ? describeVoters(moment, side) : []),
  ];
}

/** The region of a site, or of the part of it on one side of a partition. The most important fact comes first. */
function describeRegion(
  moment: CardsMoment,
  sites: readonly Site[],
  side: Band,
  members: NodeGroup,
): readonly Phrase[] {
  const links = describeSiteLinks(moment, sites, members);
  const [verdict, ...details] = side.heading;
  if (verdict === undefined) return [...links, ...describeVoters(moment, members)];
  // The count of voters concerns the whole side, so it would mislead below a part of that side.
  const isWholeSide = members.length === side.nodes.length;
  return [
    ...(verdict.key === 'cards.side_plain' ? [] : [verdict]),
    ...links,
    ...details.filter(({ key }) => isWholeSide || key === 'cards.noClients'),
  ];
}

export function describeVoters(moment: CardsMoment, members: NodeGroup): readonly Phrase[] {
  const voters = votersOf(moment);
  const here = voters.filter((node) => members.includes(node));
  const have = here.filter((node) => moment.isRunning(node)).length;
  const kind = moment.isCluster ? 'masters' : 'sentinels';
  const key = have < here.length ? (`cards.${kind}Running` as const) : (`cards.${kind}` as const);
  const counted = voters.length === 0 ? [] : [say(key, 'plain', { have, all: voters.length })];
  // A replaced master has no vote, but its card still shows a master, so a count alone looks wrong.
  const replaced = members.filter((node) => isOldMaster(moment, node));
  if (replaced.length === 0) return counted;
  const names = replaced.map((node) => moment.nameOf(node));
  const params = { count: replaced.length, names };
  return [...(here.length > 0 ? counted : []), say('cards.replaced', 'plain', params)];
}

function isOldMaster(moment: CardsMoment, node: number): boolean {
  return moment.isCluster && moment.isRunning(node) && moment.isReplaced(node);
}

function describeView(moment: CardsMoment, members: NodeGroup): Phrase | null {
  const view = moment.summary.slots?.sides.find(({ observer }) => members.includes(observer));
  if (view === undefined || view.ranges.length > RANGES_MAX) return null;
  const owners = view.ranges.flatMap((range) =>
    range.owner < 0 ? [] : `${formatSlots(range)} ${moment.nameOf(range.owner)}`,
  );
  if (owners.length === 0) return null;
  const name = moment.nameOf(view.observer);
  return say('cards.sideView', 'plain', { name, owners });
}

interface Place {
  readonly name: Phrase;
  readonly members: NodeGroup;
  /** The members whose names do not state the place, so that their cards do if no band does. */
  readonly badged: NodeGroup;
}

/** The machines if they have names or are shared, or else the networks. There are none or at least two. */
function placesOf(moment: CardsMoment): readonly Place[] {
  const { run, summary, present } = moment;
  const machines = behaviourOf(run.setup).listMachines(summary);
  const showsMachines = machines.some(({ name, nodes }) => name !== undefined || nodes.length > 1);
  const groups: readonly ShownMachine[] = showsMachines ? machines : [];
  const isPresent = new Set(present);
  const places = groups
    .map(({ name, addresses: [ip = ''] = [], nodes }, at) => ({
      name: name
        ? say('cards.namedMachine', 'strong', { name, ip })
        : say('cards.machine', 'strong', { number: at + 1 }),
      members: nodes.filter((node) => isPresent.has(node)),
      badged: nodes.filter((node) => name === undefined || containerAround(summary, node)),
    }))
    .filter(({ members }) => members.length > 0);
  return places.length > 1 ? places : networksOf(moment);
}

/** Groups the nodes of one machine by their containers' networks, unless all of them share a network. */
function networksOf({ summary, present }: CardsMoment): readonly Place[] {
  const lists = present.map((node) => containerAround(summary, node)?.networks ?? ['host']);
  const isShared = lists[0]?.some((name) => lists.every((list) => list.includes(name)));
  // The picture already shows a disconnected container as one side of a partition.
  if (isShared || lists.some((list) => list.length === 0)) return [];
  const names = lists.map((list) => list.toSorted().join(', '));
  return [...new Set(names)].map((name) => {
    const members = present.filter((_, at) => names[at] === name);
    return { name: say('cards.network', 'strong', { name }), members, badged: members };
  });
}
