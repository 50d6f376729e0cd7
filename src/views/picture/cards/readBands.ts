/** Sorts the nodes into bands, columns and trees of replicas. */
import type { StackedCard } from '../../../charts/cards/CardsLayout.ts';
import { formatSlots } from '../../../charts/slots/slotSegments.ts';
import { nodesBySite } from '../../../formats/setup/sites.ts';
import { FEW_KEYS_MAX } from '../../../protocol/NodeData.ts';
import { sidesAmong, isCutFromSide, type Side } from '../../../protocol/network/Reachability.ts';
import type { Band, CardsModel } from './CardsModel.ts';
import type { Moment } from './Moment.ts';
import { say, type Phrase } from './Phrase.ts';
import { showsKeys } from './readData.ts';
import { stagedLines } from './readStaging.ts';
import { TYPED_KEYS_MAX } from '../../../protocol/TypedData.ts';
import type { LabSummary } from '../../../protocol/LabSummary.ts';

type Bands = Pick<CardsModel, 'bands' | 'places' | 'placeNames' | 'hasSentinels' | 'focus'>;

const SERVER_LINES = 3;
const SENTINEL_LINES = 2;
/** More sites or machines than this are badges on the cards. */
const PLACES_MAX = 4;
/** More slot ranges than this are too many for a tooltip. The *Slots* tab shows them. */
const RANGES_MAX = 24;

/** @param nodes all nodes, or those of one shard */
export function readBands(moment: Moment, nodes: Side): Bands {
  const sentinels = nodes.filter((node) => moment.factsOf(node).isSentinel);
  const servers = nodes.filter((node) => !sentinels.includes(node));
  const shards = [...new Set(servers.map((node) => moment.shardOf(node)))].sort((a, b) => a - b);
  const columns = [
    ...shards.map((shard) => servers.filter((node) => moment.shardOf(node) === shard)),
    ...(sentinels.length > 0 ? [sentinels] : []),
  ];
  const bandOf = (members: Side, heading: readonly Phrase[]): Band => ({
    nodes: members,
    stacks: columns.map((column) =>
      stackOf(
        moment,
        column.filter((one) => members.includes(one)),
      ),
    ),
    heading,
    view: describeView(moment, members),
  });
  const isWhole = nodes.length === moment.present.length;
  const sides = orderSides(moment, sidesAmong(moment.network, nodes));
  const places = placesOf(moment);
  const hasPlaces = isWhole && sides.length === 1 && places.length <= PLACES_MAX;
  return {
    bands: sides.map((side, at) =>
      bandOf(side, sides.length > 1 ? describeSide(moment, sides, at, isWhole) : []),
    ),
    places: (hasPlaces ? places : []).map(({ members, name }) =>
      bandOf(members, [name, ...describeVoters(moment, members)]),
    ),
    placeNames: moment.facts.map((_, node) =>
      // A lab's nodes are named after their machines.
      nodes.includes(node) && !moment.summary.lab
        ? (places.find((one) => one.members.includes(node))?.name ?? null)
        : null,
    ),
    hasSentinels: sentinels.length > 0,
    focus: Math.max(0, shards.indexOf(moment.summary.lastWrites?.shard ?? 0)),
  };
}

/** The current master comes first, and each replica follows its source. */
function stackOf(moment: Moment, members: Side): readonly StackedCard[] {
  const stack: StackedCard[] = [];
  const add = (node: number, parent: number, depth: number): void => {
    if (stack.some((card) => card.node === node)) return;
    stack.push({ node, parent, depth, lines: linesOf(moment, node) });
    for (const replica of members)
      if (moment.sourceOf(replica) === node) add(replica, node, depth + 1);
  };
  const rank = (node: number): number => {
    const master = moment.sourceOf(node);
    if (master >= 0 || !moment.factsOf(node).isMaster) return members.includes(master) ? 4 : 3;
    return moment.isReplaced(node) ? 2 : moment.hasEnded(node) ? 1 : 0;
  };
  // Outside Cluster, if two masters are running, the former replica is listed first.
  const order = (a: number, b: number): number =>
    rank(a) - rank(b) || (rank(a) === 0 && !moment.isCluster ? b - a : a - b);
  for (const node of members.toSorted(order)) add(node, -1, 0);
  return stack;
}

function linesOf(moment: Moment, node: number): number {
  if (moment.factsOf(node).isSentinel) return SENTINEL_LINES;
  if (moment.isStaged) return stagedLines(moment);
  if (moment.hasKeysSubject) return TYPED_KEYS_MAX + 1;
  return showsKeys(moment, node) ? FEW_KEYS_MAX + 1 : SERVER_LINES;
}

function hasNoClients({ network, instances }: Moment, side: Side): boolean {
  return instances.every((one) => isCutFromSide(network, one, side));
}

/** The sides that the clients reach are next to them, and the smaller one comes first. */
function orderSides(moment: Moment, sides: readonly Side[]): readonly Side[] {
  const isClosed = (side: Side): number => Number(hasNoClients(moment, side));
  return sides.toSorted(
    (a, b) => isClosed(a) - isClosed(b) || a.length - b.length || (a[0] ?? 0) - (b[0] ?? 0),
  );
}

/** The nodes that decide about a failover: the masters that own slots, or the Sentinels. */
function votersOf({ isCluster, owners, facts, present }: Moment): Side {
  return isCluster ? [...owners] : present.filter((node) => facts[node]?.isSentinel);
}

function describeSide(
  moment: Moment,
  sides: readonly Side[],
  at: number,
  isWhole: boolean,
): readonly Phrase[] {
  const [side = [], voters] = [sides[at], isWhole ? votersOf(moment) : []];
  const hasMajority = (one: Side): boolean =>
    voters.filter((node) => one.includes(node) && moment.isRunning(node)).length * 2 >
    voters.length;
  const verdict = hasMajority(side) ? 'majority' : sides.some(hasMajority) ? 'minority' : 'none';
  const isClosed = hasNoClients(moment, side);
  return [
    say(`cards.side_${voters.length > 0 ? verdict : 'plain'}`, 'strong', { number: at + 1 }),
    ...(isWhole ? describeVoters(moment, side) : []),
    ...(isClosed ? [say('cards.noClients', 'quiet')] : []),
  ];
}

function describeVoters(moment: Moment, members: Side): readonly Phrase[] {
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

function isOldMaster(moment: Moment, node: number): boolean {
  return moment.isCluster && moment.isRunning(node) && moment.isReplaced(node);
}

function describeView(moment: Moment, members: Side): Phrase | null {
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
  readonly members: Side;
}

/** The sites or, if some nodes share a machine, the machines. There are none or at least two. */
function placesOf({ run, summary, present }: Moment): readonly Place[] {
  if (summary.lab) return labPlacesOf(summary.lab);
  const sites = nodesBySite(run.setup, summary.nodes.length);
  const machines = new Map<number, number[]>();
  for (const { machine, index } of summary.nodes)
    machines.set(machine, [...(machines.get(machine) ?? []), index]);
  const shared = machines.size < summary.nodes.length ? [...machines.values()] : [];
  const isPresent = new Set(present);
  const key = sites.length > 1 ? 'cards.site' : 'cards.machine';
  const places = (sites.length > 1 ? sites : shared)
    .map((members, at) => ({
      name: say(key, 'strong', { number: at + 1 }),
      members: members.filter((node) => isPresent.has(node)),
    }))
    .filter(({ members }) => members.length > 0);
  return places.length > 1 ? places : [];
}

function labPlacesOf({ machines }: LabSummary): readonly Place[] {
  const used = machines.filter(({ nodes }) => nodes.length > 0);
  return (used.length > 1 ? used : []).map(({ name, addresses: [ip = ''], nodes }) => ({
    name: say('cards.labMachine', 'strong', { name, ip }),
    members: nodes,
  }));
}
