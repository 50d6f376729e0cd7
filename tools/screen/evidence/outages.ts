/** Confirms a reported outage by trying writes just inside and outside its ends, and in each phase. */
import { keySlotOf } from '../../../src/simulator/engine/index.ts';
import type { Params } from '../../../src/text/i18n/translate.ts';
import {
  UNAVAILABLE_ERRORS,
  type Outage,
  type OutageReason,
} from '../../../src/model/protocol/Availability.ts';
import { differs, firstOf, seconds, unless, type Verdict } from '../Judgement.ts';
import type { Deployment } from './Deployment.ts';
import { isInterrupted } from './isInterrupted.ts';
import type { RecordedRun } from './RecordedRun.ts';
import { countSlots } from './replies.ts';

/** The distance from an edge at which the servers are asked. No figure on the page is more precise. */
export const EDGE_US = 200;

export function wrongOutage(run: RecordedRun, outage: Outage): Verdict {
  const { shard, fromUs, toUs, isOver, endsInShutdown, phases } = outage;
  const insideUs = Math.min(EDGE_US, (toUs - fromUs) / 2);
  const fails = (atUs: number): Verdict =>
    unless(isInterrupted(run, shard, atUs), `writes succeed at ${seconds(atUs)}`);
  const succeeds = (atUs: number): Verdict =>
    unless(run.at(atUs).isWritable(shard), `writes also fail at ${seconds(atUs)}`);
  const ofPhases = phases.map(({ reason, node }, at) => {
    const atUs = ((phases[at]?.fromUs ?? 0) + (phases[at + 1]?.fromUs ?? toUs)) / 2;
    const why = wrongReason(run, { shard, reason, node, atUs });
    return why && `at ${seconds(atUs)}, the reason is not ${reason}: ${why}`;
  });
  const wasStarting =
    run.acknowledged.every((write) => write.shard !== shard || write.atUs > fromUs) &&
    !run.at(fromUs - 1).isWritable(shard);
  return (
    fails(fromUs + insideUs) ??
    fails(isOver ? toUs - insideUs : toUs) ??
    (wasStarting ? null : succeeds(fromUs - 1)) ??
    (isOver ? (endsInShutdown ? wrongShutdown(run, shard, toUs) : succeeds(toUs)) : null) ??
    firstOf(ofPhases)
  );
}

/** A lab stops counting an outage that is still going on when the last of its servers stops. */
function wrongShutdown(run: RecordedRun, shard: number, atUs: number): Verdict {
  const servers = run.at(atUs).serversOf(shard);
  const haveStopped = (nowUs: number): boolean =>
    servers.every((node) => run.at(nowUs).isDead(node));
  const exitsUs = run.logged('node.exited').map((exit) => exit.atUs);
  return (
    unless(isInterrupted(run, shard, atUs - 1), `writes succeed before ${seconds(atUs)}`) ??
    unless(
      [atUs - 1, ...exitsUs.filter((exitUs) => exitUs >= atUs)].some(haveStopped),
      'its servers were not all stopped',
    )
  );
}

export interface ReasonClaim {
  readonly shard: number;
  readonly reason: OutageReason;
  /** The node that should serve the clients, or -1. */
  readonly node: number;
  readonly atUs: number;
}

export function wrongReason(run: RecordedRun, { shard, reason, node, atUs }: ReasonClaim): Verdict {
  const then = run.at(atUs);
  const ranges = then.unwritableRanges(shard);
  switch (reason) {
    case 'down':
    case 'frozen':
      return differs(reason === 'down' ? 'dead' : 'paused', then.stateOf(node), then.nameOf(node));
    case 'unreachable':
      return unless(then.isCutFromClients(node), 'clients reach it');
    case 'loading':
      // A small file is loaded in one step, during which the node answers no command.
      return unless(
        then.info(node, 'persistence')['loading'] === '1' || then.isBusy(node),
        'it is not loading',
      );
    case 'busy':
      return unless(then.isBusy(node), 'it is idle');
    case 'noOwner':
      return unless(
        ranges.some(({ claimants }) => claimants.length === 0),
        'every slot has an owner',
      );
    case 'stuckMigration':
      return unless(
        ranges.some(({ first }) => then.write(node, first) === 'ASK'),
        'no write fails after an ASK redirect',
      );
    case 'notMaster':
      return unless(!then.isMaster(node), 'ROLE says master');
    case 'unknownMaster':
    case 'wrongAddress':
      // In a Cluster, the reason is that of the newest claimant, although an older one also refuses.
      return unless(
        ranges.some((range) =>
          then
            .targets(shard, range)
            .slice(0, then.isCluster ? 1 : undefined)
            .every((one) => one < 0),
        ),
        'clients get an address',
      );
    case 'clientErrors':
    case 'slowReplies':
      return unless(isInterrupted(run, shard, atUs), 'the clients’ writes succeed');
    default:
      return differs(
        UNAVAILABLE_ERRORS[reason],
        then.writeOwn(node),
        `the reply of ${then.nameOf(node)}`,
      );
  }
}

/** A shard holds up other requests if most clients have an unanswered command for it. */
export function wrongStall(then: Deployment, shard: number): Verdict {
  const { startedUs, key, setup } = then.world.clients.load;
  const { length } = [...startedUs].filter(
    (atUs, at) => atUs >= 0 && then.shardOfSlot(keySlotOf(key[at] as number)) === shard,
  );
  return unless(
    length * 2 > setup.clients,
    `${length} of ${setup.clients} clients wait for it at ${seconds(then.nowUs)}`,
  );
}

/** Checks a claim that only `slots` of `all` the slots of a shard cannot be written. */
export function wrongExtent(now: Deployment, shard: number, { slots, all }: Params): Verdict {
  const shown = [slots, all].map((count) => String(count).replaceAll(/\D/g, ''));
  const actual = [now.unwritableRanges(shard), now.rangesOf(shard)].map(countSlots);
  return differs(shown, actual, 'the count of slots');
}
