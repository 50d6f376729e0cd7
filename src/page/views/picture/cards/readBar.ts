/** The bar at the top of the picture: who owns the slots or, outside Cluster, who names the master. */
import { isMasterUp, syncedReplicaOf } from '../../../../analysis/runs/headline/headlineNodes.ts';
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import {
  remainingTransfers,
  slotSegments,
  type SlotSegment,
} from '../../../charts/slots/slotSegments.ts';
import { mostUrgentView } from '../../../charts/failureDetection/sentinelWatch.ts';
import { UNAVAILABLE_ERRORS } from '../../../../model/protocol/Availability.ts';
import { isSentinel } from '../../../../model/protocol/deployment.ts';
import { ProcessState } from '../../../../model/protocol/Frame.ts';
import { readColumns } from '../bar/readColumns.ts';
import type { MasterBar, SlotsBar } from './CardsModel.ts';
import type { CardsMoment } from './CardsMoment.ts';
import { say, sayCount, type Phrase } from './Phrase.ts';
import { refusalOf } from './readServer.ts';
import type { UnavailableShard } from '../../../../model/protocol/Availability.ts';
import { servesWrites } from '../../../../analysis/runs/ownership.ts';
import { cutFromInstance } from '../../../../model/protocol/network/Reachability.ts';
import { countSlots } from '../../../../model/base/slotIntervals.ts';

export const PROMOTE = 'REPLICAOF NO ONE';

export function readBar(moment: CardsMoment): SlotsBar | MasterBar {
  if (moment.isCluster) return readSlots(moment);
  return moment.present.some((node) => moment.factsOf(node).isSentinel)
    ? readNamed(moment)
    : readPlain(moment);
}

function readSlots(moment: CardsMoment): SlotsBar {
  const { slots, operators, atomicMigrations = [] } = moment.summary;
  const segments = slotSegments(slots?.ranges ?? [], {
    isRunning: (node) => moment.isRunning(node),
    isWritable: (node) => servesWrites(moment.summary, node),
    previousOwners: moment.run.previousOwners,
  });
  const job = operators.findLast(({ state }) => state !== 'ended');
  const moving = [
    ...remainingTransfers(job?.transfers ?? [], job?.done ?? 0),
    ...atomicMigrations.flatMap(({ transfers, cancel }) => (cancel === null ? [] : transfers)),
  ];
  return {
    kind: 'slots',
    columns: readColumns(moment),
    segments: segments.map((segment) => ({
      ...segment,
      shard: moment.shardOf(segment.owner),
      says: describeOwner(moment, segment),
    })),
    moving: moving.map(({ first, last, target }) => ({
      first,
      last,
      shard: moment.shardOf(target),
    })),
    verdict: describeSlots(moment, segments),
  };
}

/** A shard that any instance of the clients can write to counts as served. */
function unwritableShards({ summary }: CardsMoment): readonly UnavailableShard[] {
  return summary.availability.writes.filter(({ instances }) => instances === undefined);
}

function describeOwner(moment: CardsMoment, segment: SlotSegment): Phrase {
  const { state, owner, rival, previous, first, last } = segment;
  const names = { name: moment.nameOf(owner), other: moment.nameOf(rival < 0 ? previous : rival) };
  const error = state === 'rejected' ? refusalOf(moment, owner) : '';
  // The headline and the master's card already say that the cluster is down.
  if (error === UNAVAILABLE_ERRORS.clusterDown)
    return say('cards.owner_clusterDown', 'failed', names);
  if (error !== '') return say('cards.owner_refuses', 'failed', { ...names, error });
  const isCutOff = (instance: number): boolean =>
    cutFromInstance(moment.network, instance).includes(owner);
  if (state === 'rejected' && moment.instances.every(isCutOff))
    return say('cards.owner_unreachable', 'failed', names);
  const { stuckSlots = [] } = moment.summary.availability;
  const count = stuckSlots.filter((slot) => slot >= first && slot <= last).length;
  if (state === 'served' && count > 0)
    return say('cards.owner_stuck', 'strong', { ...names, count });
  if (state === 'served' && previous >= 0) return say('cards.owner_moved', 'strong', names);
  const isPaused = state === 'down' && moment.factsOf(owner).state === ProcessState.paused;
  const tone = state === 'served' || state === 'contested' ? 'strong' : 'failed';
  return say(`cards.owner_${isPaused ? 'paused' : state}`, tone, names);
}

function describeSlots(moment: CardsMoment, segments: readonly SlotSegment[]): Phrase {
  const count = unwritableShards(moment).reduce((sum, { slots }) => sum + slots, 0);
  const contested = countSlots(segments.filter(({ rival }) => rival >= 0));
  if (count === SLOT_COUNT) return say('cards.noneWritable', 'failed');
  if (count === 0 && contested > 0) return say('cards.contested', 'failed', { count: contested });
  return say('cards.unwritable', count > 0 ? 'failed' : 'quiet', { count, all: SLOT_COUNT });
}

function readNamed(moment: CardsMoment): MasterBar {
  const { sentinels, summary } = moment;
  const followed = sentinels.find(({ master }) => moment.shardOf(master) === moment.marks.shard);
  const group = (followed ?? mostUrgentView(sentinels, sentinels[0]?.node ?? -1))?.name;
  const named = new Set(sentinels.flatMap(({ name, address }) => (name === group ? address : [])));
  const master = [...named].find((node) => node >= 0);
  const isStarting = summary.nodes.filter(isSentinel).every(({ membership }) => membership);
  const verdict =
    master === undefined
      ? say('cards.noneNamed', isStarting ? 'quiet' : 'warning')
      : named.size === 1
        ? say('cards.agreed', 'plain', { group, name: moment.nameOf(master) })
        : say('cards.disputed', 'warning', { group });
  return { kind: 'master', verdict, successor: -1 };
}

function readPlain(moment: CardsMoment): MasterBar {
  const { facts, run, present } = moment;
  const failed =
    moment.summary.ownership
      .filter(({ claimants }) => !claimants.some(({ node }) => isMasterUp(facts[node])))
      .flatMap(({ claimants }) => claimants)
      .find(({ node }) => syncedReplicaOf(facts, node) >= 0)?.node ?? -1;
  const canAdvise = run.withheld === 'nothing' && moment.summary.deployment.members.length > 1;
  return {
    kind: 'master',
    verdict: canAdvise
      ? say('cards.noAutomaticFailover', 'quiet', { command: PROMOTE })
      : sayCount('cards.servers', 'quiet', present.length),
    successor: canAdvise && failed >= 0 ? syncedReplicaOf(facts, failed) : -1,
  };
}
