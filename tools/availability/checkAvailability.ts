/** Compares the availability observer, the headline and the timeline with the attempts of new clients. */
import { unavailableNow } from '../../src/analysis/runs/outcome.ts';
import { serviceSpans } from '../../src/page/charts/failover/serviceSpans.ts';
import { availabilityOf } from '../../src/simulator/engine/index.ts';
import type { Availability } from '../../src/model/protocol/Availability.ts';
import type { RecordedRun } from '../screen/evidence/RecordedRun.ts';
import { isUnfinished } from '../screen/headline/judgeHeadline.ts';
import { checkPresent } from '../screen/headline/presentChecks.ts';
import { readHeadline, type ShownHeadline } from '../screen/headline/readHeadline.ts';
import { type Judgement, seconds, unless } from '../screen/Judgement.ts';
import { type Checker, isOrdinaryPause, judgeProblems } from '../simulation/checkers/Checker.ts';
import { probeShards, type Probe } from './probeShards.ts';
import { wrongClients } from './wrongClients.ts';

export const AVAILABILITY_CHECKER: Checker = {
  onPause: (run, pause) => (isOrdinaryPause(pause) ? judgeAvailability(run) : []),
};

function judgeAvailability(run: RecordedRun): readonly Judgement[] {
  const availability = availabilityOf(run.world);
  // The probing client has one machine, so it cannot confirm an outage of only some instances.
  const probes = probeShards(run.world)
    .filter(
      ({ access, shard }) =>
        !availability[access].some((one) => one.shard === shard && one.instances),
    )
    .filter((probe) => agrees(availability, probe) || !isMisconfigured(run));
  const failed = probes.filter(({ unserved, hasChanged }) => unserved > 0 && !hasChanged);
  return [
    // An answer that changed during the client's attempt cannot be refuted.
    ...probes
      .filter((probe) => !probe.hasChanged || agrees(availability, probe))
      .map((probe) => ({
        kind: `availability.${probe.predicted}`,
        claim: '',
        why: unless(agrees(availability, probe), describeDisagreement(probe)),
      })),
    ...availability.outages.map((outage) => ({
      kind: 'availability.clients',
      claim: `shard ${outage.shard} had an outage from ${seconds(outage.fromUs)} to ${seconds(outage.toUs)}`,
      why: wrongClients(run, outage),
    })),
    ...judgeProblems('availability.record', unrecorded(availability)),
    ...judgeProblems('availability.shown', falseHealth(readHeadline(run), failed)),
  ];
}

const OF_CLIENTS = /^CONFIG SET (?:requirepass|protected-mode|cluster-announce-port) |^ACL /;

/**
 * A real client may have a password, an address or a port forwarding that the probing client lacks, so
 * the latter is no evidence in a bridge whose operator has changed what clients need.
 */
function isMisconfigured({ world, inputs }: RecordedRun): boolean {
  return (
    world.outside !== null &&
    inputs.some(
      ({ input }) => input.type === 'console.command' && OF_CLIENTS.test(input.argv.join(' ')),
    )
  );
}

function agrees(availability: Availability, probe: Probe): boolean {
  const { access, shard, unserved, servedMigrating } = probe;
  const predicted = availability[access].find((one) => one.shard === shard)?.slots ?? 0;
  if (unserved === 0) return predicted === 0;
  return predicted >= unserved && predicted <= unserved + servedMigrating;
}

function describeDisagreement({ shard, access, predicted, unserved }: Probe): string {
  return `the observer says "${predicted}" for ${access} in shard ${shard}, but a client failed on ${unserved} slots`;
}

/** Lists the cases in which the headline or the timeline shows health despite a failed attempt. */
function falseHealth(shown: ShownHeadline, failed: readonly Probe[]): readonly string[] {
  const { summary, headline } = shown;
  const isGreen = ({ shard, access }: Probe): boolean =>
    access === summary.availability.judgedBy &&
    serviceSpans(summary, new Set([shard])).findLast(({ fromUs }) => fromUs <= summary.nowUs)
      ?.look === 'served';
  const { lead } = headline;
  const isStated = isUnfinished(lead) || lead?.kind === 'outage' || lead?.kind === 'starting';
  const mistake = checkPresent(shown);
  return [
    ...(mistake === null ? [] : [mistake]),
    ...(failed.length > 0 && !isStated
      ? ['a client failed, but the headline does not say so']
      : []),
    ...failed
      .filter(isGreen)
      .map(({ shard }) => `a client failed, but the track of shard ${shard} is green`),
  ];
}

/** The outages are recorded change by change, so they must match the answer computed from scratch. */
function unrecorded(availability: Availability): readonly string[] {
  const { outages, startupEndUs } = availability;
  const computed = unavailableNow(availability)
    .filter(({ shard }) => startupEndUs[shard] !== -1)
    .map(({ shard, reason }) => `${shard} ${reason}`);
  const recorded = outages.flatMap(({ shard, isOver, phases }) => {
    const reason = phases.at(-1)?.reason;
    return isOver || reason === 'clientErrors' || reason === 'slowReplies'
      ? []
      : [`${shard} ${reason}`];
  });
  // The observer gives one reason for a shard, although its clients may have different ones.
  const shardOf = (one: string): string => one.split(' ')[0] ?? '';
  const main = [...Map.groupBy(recorded, shardOf).values()].map(
    (reasons) => reasons.find((one) => computed.includes(one)) ?? reasons.join(),
  );
  const [now, history] = [computed, main].map((list) => list.toSorted().join(', '));
  return now === history ? [] : [`unavailable shards: [${now}]; ongoing outages: [${history}]`];
}
