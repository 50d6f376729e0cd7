/** Checks for the parts of the picture that belong to no card: the bar, the bands and the clients. */
import { SLOT_COUNT } from '../../../src/model/base/slotCount.ts';
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import { hardwareOf, machineOfHost } from '../../../src/simulator/engine/kernel/Machine.ts';
import { containerOfNode } from '../../../src/simulator/engine/labState/Container.ts';
import { machineAt, machineOnHost } from '../../../src/simulator/engine/labState/MachineSystem.ts';
import { votersOf } from '../evidence/elections.ts';
import { isInterrupted } from '../evidence/isInterrupted.ts';
import { wrongStall, wrongExtent } from '../evidence/outages.ts';
import { countSlots, overlap, parseSlots, type Slots } from '../evidence/replies.ts';
import {
  differs,
  firstOf,
  isLabel,
  outside,
  unless,
  type Checks,
  type Verdict,
} from '../Judgement.ts';
import type { CardClaim } from './CardClaim.ts';
import { acceptsWrites, isSiteRegion } from './siteChecks.ts';

export interface PictureClaim extends Omit<CardClaim, 'node'> {
  /** The slots of a segment of the bar. */
  readonly slots: Slots;
  /** The nodes of a band. */
  readonly members: readonly number[];
}

/** Checks the owner of a segment, and whether a client can write its slots. */
const owns =
  (isWritable: boolean | null, more: (claim: PictureClaim) => Verdict = isLabel) =>
  (claim: PictureClaim): Verdict => {
    const { now, named, slots } = claim;
    const verdicts = now
      .claims()
      .filter((range) => overlap(range, slots))
      .map((range) => {
        const [owner = -1] = range.claimants;
        if (owner !== named) return `slot ${range.first} belongs to ${now.nameOf(owner)}`;
        const isServed = now.writers(now.shardOfSlot(range.first), range).length > 0;
        return unless(
          isServed === (isWritable ?? isServed),
          `a write ${isServed ? 'succeeds' : 'fails'}`,
        );
      });
    return firstOf(verdicts) ?? more(claim);
  };

const ownerIs = (state: string) =>
  owns(false, ({ now, named }) => differs(state, now.stateOf(named), 'its process'));

const countsVoters =
  (isRunningMeant: boolean) =>
  ({ now, members, params }: PictureClaim): Verdict => {
    const here = votersOf(now).filter((node) => members.includes(node));
    const have = here.filter((node) => !isRunningMeant || now.isRunning(node)).length;
    return differs([params['have'], params['all']], [have, votersOf(now).length], 'the count');
  };

const hasMajority =
  (isWanted: boolean) =>
  ({ now, members }: PictureClaim): Verdict => {
    const { length } = votersOf(now).filter(
      (node) => members.includes(node) && now.isRunning(node),
    );
    return unless(
      length * 2 > votersOf(now).length === isWanted,
      `it has ${length} running voters`,
    );
  };

function namedBySentinels({ now }: PictureClaim): readonly string[] {
  return [...new Set(now.sentinelReports().map(({ named }) => now.nameOf(named)))];
}

function failingShards({ run, now }: PictureClaim): readonly number[] {
  return now.shards.filter((shard) => isInterrupted(run, shard, now.nowUs));
}

/** Counts the shards on which writes fail. Clients that still fail on a writable shard may count. */
const failOn =
  (count: (claim: PictureClaim) => number) =>
  (claim: PictureClaim): Verdict => {
    const isPartial = (shard: number): boolean =>
      ![0, claim.now.rangesOf(shard).length].includes(claim.now.unwritableRanges(shard).length);
    if (claim.now.shards.some(isPartial)) return 'only some slots of a shard fail';
    const least = claim.now.shards.filter((shard) => !claim.now.isWritable(shard)).length;
    return outside(
      count(claim),
      { least, most: failingShards(claim).length },
      'the number of failing shards',
    );
  };

const failsOnOne = (claim: PictureClaim): Verdict =>
  failOn(() => 1)(claim) ??
  unless(
    failingShards(claim).includes(claim.now.homeOf(claim.named)),
    'writes to that shard succeed',
  );

function hasRate({ run, now, params }: PictureClaim): Verdict {
  const second = Math.floor(now.nowUs / SECOND_US) - 1;
  const writes = run.acknowledged.filter(({ atUs }) => Math.floor(atUs / SECOND_US) === second);
  const most = now.world.clients.load.setup.readPercent > 0 ? Infinity : writes.length;
  return outside(params['count'], { least: writes.length, most }, 'the number of replies');
}

/** A paused master cannot act on its claim, so it may be counted or not. */
function isContested({ now, params }: PictureClaim): Verdict {
  const count = (isRival: (node: number) => boolean): number =>
    countSlots(now.claims().filter(({ claimants }) => claimants.slice(1).some(isRival)));
  const bounds = {
    least: count((node) => now.isRunning(node)),
    most: count((node) => !now.isDead(node)),
  };
  return outside(params['count'], bounds, 'the number of slots with two claims');
}

function hasView({ now, named, params }: PictureClaim): Verdict {
  const verdicts = String(params['owners'])
    .split(',')
    .map((entry) => {
      const [range = '', name] = entry.split(' ');
      const owner = now
        .clusterNodes(named)
        .find(({ slots }) => slots.some((one) => overlap(one, parseSlots(range))));
      return differs(
        now.nameOf(now.nodeNamed(name)),
        now.nameOf(owner ? now.nodeWithId(owner.id) : -1),
        `its owner of ${range}`,
      );
    });
  return firstOf(verdicts);
}

export const PICTURE_CHECKS: Checks<PictureClaim> = {
  'cards.owner_served': owns(true),
  'cards.owner_moved': owns(true, ({ run, now, named, params }) =>
    unless(
      run
        .logged('slots.owned')
        .some(
          ({ node, facts }) => node === named && facts['from'] === now.nodeNamed(params['other']),
        ),
      'it took no slots from that node',
    ),
  ),
  'cards.owner_stuck': owns(null, ({ now, slots, params }) => {
    const unwritable = now.shards.flatMap((shard) => now.unwritableRanges(shard));
    return differs(
      params['count'],
      countSlots(unwritable.filter((one) => overlap(one, slots))),
      'their number',
    );
  }),
  'cards.owner_down': ownerIs('dead'),
  'cards.owner_paused': ownerIs('paused'),
  'cards.owner_unassigned': owns(false),
  'cards.owner_rejected': owns(false),
  'cards.owner_clusterDown': owns(false),
  'cards.owner_unreachable': owns(false, ({ now, named }) =>
    unless(now.isCutFromClients(named), 'clients reach it'),
  ),
  'cards.owner_refuses': owns(false, ({ now, named, params }) =>
    differs(params['error'], now.writeOwn(named), 'its reply to a write'),
  ),
  'cards.owner_contested': owns(null, ({ now, slots, params }) =>
    unless(
      now
        .latest(now.nodeNamed(params['other']))
        .myself(now.nodeNamed(params['other']))
        ?.slots.some((one) => overlap(one, slots)) === true,
      'the other node does not claim them',
    ),
  ),
  'cards.unwritable': ({ now, params }) =>
    differs(params['count'], now.unwritableSlots(), 'the number of unwritable slots'),
  'cards.noneWritable': ({ now }) =>
    differs(SLOT_COUNT, now.unwritableSlots(), 'the number of unwritable slots'),
  'cards.contested': isContested,
  'cards.agreed': (claim) =>
    differs(claim.params['name'], namedBySentinels(claim), 'the named master'),
  'cards.disputed': (claim) => unless(namedBySentinels(claim).length > 1, 'they agree'),
  'cards.noneNamed': ({ now }) =>
    unless(
      now.sentinelReports().every(({ named }) => named < 0),
      'a Sentinel names a node',
    ),
  'cards.noAutomaticFailover': ({ now }) => unless(votersOf(now).length === 0, 'there is one'),
  'cards.servers': ({ now, params }) => differs(params['count'], now.all.length, 'their number'),
  'cards.side_majority': hasMajority(true),
  'cards.side_minority': hasMajority(false),
  'cards.side_none': hasMajority(false),
  'cards.side_plain': isLabel,
  'cards.site': isSiteRegion,
  'cards.siteLatency': isLabel,
  'cards.sitePacketLoss': isLabel,
  'cards.writes_accepted': acceptsWrites('all'),
  'cards.writes_mixed': acceptsWrites('some'),
  'cards.writes_rejected': acceptsWrites('none'),
  'cards.writes_noMaster': acceptsWrites('no master'),
  'cards.namedMachine': ({ now: { world, all }, members, params }) => {
    const hardware = (node = -1) => hardwareOf(world, world.processes[node]?.host ?? -1);
    const machine = hardware(members[0]);
    const { name } = machineAt(world, machineOnHost(world, machine.host));
    return (
      differs(
        members,
        all.filter((node) => hardware(node) === machine),
        'its list of nodes',
      ) ??
      differs(params['ip'], machine.addresses[0], 'its address') ??
      differs(params['name'], name, 'its name')
    );
  },
  'cards.network': ({ now: { world, all }, members, params }) => {
    const networksOf = (node: number): string => {
      const { nesting } = machineOfHost(world, world.processes[node]?.host ?? -1);
      // A stopped container has no interfaces, but belongs to the networks that it will join.
      const names =
        nesting?.isRunning === false
          ? containerOfNode(world, node)?.networks.map(({ name }) => name)
          : nesting?.bridges.map(({ network }) => network);
      return names?.toSorted().join(', ') ?? 'host';
    };
    return differs(
      members,
      all.filter((node) => networksOf(node) === params['name']),
      'its list of nodes',
    );
  },
  'cards.machine': ({ now, members }) =>
    differs(
      members,
      now.all.filter((node) => now.isOnHostOf(members.slice(0, 1), node)),
      'its list of nodes',
    ),
  'cards.masters': countsVoters(false),
  'cards.sentinels': countsVoters(false),
  'cards.mastersRunning': countsVoters(true),
  'cards.sentinelsRunning': countsVoters(true),
  'cards.replaced': ({ now, members, params }) => {
    const replaced = members.filter((node) => now.wasMaster(node) && !now.isCurrentMaster(node));
    return unless(replaced.length >= Number(params['count']), 'fewer masters have been replaced');
  },
  'cards.noClients': ({ now, members }) =>
    unless(
      members.every((node) => now.isCutFromClients(node)),
      'clients reach it',
    ),
  'cards.sideView': hasView,
  'cards.clients': ({ now, params }) =>
    differs(params['count'], now.world.clients.load.setup.clients, 'their number'),
  'cards.connections': ({ params }) => differs(params['count'], 0, 'the number of real clients'),
  'cards.rate': hasRate,
  'cards.searching': ({ now }) =>
    unless(
      now.world.clients.searches.some(({ phase }) => phase !== 'none'),
      'no client is asking',
    ),
  'cards.fail_writes': failOn(() => 1),
  'cards.failAll_writes': failOn(({ now }) => now.shards.length),
  'cards.failMany_writes': failOn(({ params }) => Number(params['many'])),
  'cards.failOne_writes': failsOnOne,
  'cards.failSlots_writes': ({ now, named, params }) => wrongExtent(now, now.homeOf(named), params),
  'cards.failSome_writes': ({ now }) =>
    outside(now.unwritableSlots(), { least: 1, most: SLOT_COUNT - 1 }, 'the range for some slots'),
  'cards.stalled': (claim) =>
    failsOnOne(claim) ?? wrongStall(claim.now, claim.now.homeOf(claim.named)),
};
