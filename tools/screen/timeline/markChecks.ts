/** Checks for the marks on the timeline's axis, and for the note beside its title. */
import { originOf } from '../../../src/model/protocol/failover/Episode.ts';
import {
  firstOf,
  isLabel,
  seconds,
  outside,
  unless,
  wrongDuration,
  type Checks,
  type Verdict,
} from '../Judgement.ts';
import type { TraceEvent } from '../../../src/model/protocol/Trace.ts';
import { promotionsOf } from '../evidence/elections.ts';
import { hasTimeout } from './phaseChecks.ts';
import { instantsOf, type TimelineClaim } from './TimelineClaim.ts';

type Check = (claim: TimelineClaim) => Verdict;

/** A command that an operator types takes this long at most to reach its node. */
const COMMAND_US = 20_000;

/** The nodes that a mark names. A mark that only counts its masters names none. */
function namedNodes({ now, params }: TimelineClaim): readonly number[] {
  return String(params['names'])
    .split(', ')
    .map((name) => now.nodeNamed(name))
    .filter((node) => node >= 0);
}

const happened =
  (...kinds: readonly string[]): Check =>
  (claim) =>
    firstOf(
      namedNodes(claim).map((named) =>
        unless(
          claim.run
            .logged(...kinds)
            .some(({ node, atUs }) => atUs === claim.fromUs && (node === named || node < 0)),
          `there is no ${kinds[0]} then`,
        ),
      ),
    );

const isCutOff: Check = (claim) => {
  const then = claim.run.at(claim.fromUs);
  const isCut = (node: number): boolean =>
    then.all.some((other) => !then.areConnected(node, other));
  return (
    happened('fault.cut')(claim) ??
    unless(namedNodes(claim).every(isCut), 'the partition does not affect it')
  );
};

/** A master is unresponsive if, from then on, another node flags it or cannot reach it. */
const isSilent: Check = (claim) => {
  const flags = claim.run
    .logged('node.pfail', 'node.fail', '+sdown')
    .filter(({ atUs }) => atUs >= claim.fromUs);
  const then = claim.run.at(claim.fromUs);
  const isTrue = (node: number): boolean =>
    flags.some(({ facts }) => facts['subject'] === node) ||
    !then.isRunning(node) ||
    then.all.some((other) => !then.areConnected(node, other));
  return unless(namedNodes(claim).every(isTrue), 'it answers every node');
};

const beginsOutage: Check = ({ summary, fromUs }) =>
  unless(
    summary.availability.outages.some((outage) => outage.fromUs === fromUs),
    'no outage begins then',
  );

const endsOutage: Check = ({ summary, fromUs }) =>
  unless(
    summary.availability.outages.some(
      ({ toUs, isOver, endsInShutdown }) => isOver && !endsInShutdown && toUs === fromUs,
    ),
    'no outage ends then',
  );

const ends =
  (check: Check): Check =>
  (claim) => {
    const lengthUs = claim.episode === null ? NaN : claim.fromUs - originOf(claim.episode);
    return (
      wrongDuration(claim.params['after'], lengthUs, 'the time since the first mark') ??
      check(claim)
    );
  };

const isFirstWrite: Check = ({ run, now, params, fromUs }) => {
  const node = now.nodeNamed(params['name']);
  const promotedUs = promotionsOf(run, node).findLast(({ atUs }) => atUs <= fromUs)?.atUs ?? 0;
  const first = run.acknowledged.find((one) => one.node === node && one.atUs >= promotedUs);
  // Without a workload, and for clients that had nothing to write, the mark is the first possible write.
  const isPossible =
    (first?.atUs ?? Infinity) >= fromUs &&
    instantsOf(fromUs, run.nowUs).some((us) => run.at(us).writeOwn(node) === 'OK');
  return unless(isPossible, `its first acknowledged write is at ${seconds(first?.atUs ?? NaN)}`);
};

const isMasterThen: Check = ({ run, now, params, fromUs }) =>
  unless(run.at(fromUs).isMaster(now.nodeNamed(params['name'])), 'ROLE does not say master then');

/** A full sync lasts from the master's FULLRESYNC reply to a later event of the replica, or to the present. */
export const wrongFullSync: Check = ({ run, now, params, node }) => {
  const replica = params['replica'] === undefined ? node : now.nodeNamed(params['replica']);
  const own = run.events.filter((event) => event.node === replica);
  const endsUs = [...own.map(({ atUs }) => atUs), now.nowUs];
  const isMeant = ({ kind, facts, atUs }: TraceEvent): boolean =>
    kind === 'repl.fullresync' &&
    facts['master'] === now.nodeNamed(params['master']) &&
    endsUs.some((endUs) => wrongDuration(params['length'], endUs - atUs, 'its length') === null);
  return unless(own.some(isMeant), 'its log has no full sync of that length');
};

/** A fault of the mark's kind must be logged at that time, or hit its message then, for the node that it names. */
export function wrongFaultMark({ run, now, params, fromUs }: TimelineClaim, key: string): Verdict {
  const [, kind] = /^fault\.mark_(\w+)$/.exec(key) ?? [];
  const named = now.nodeNamed(params['node']);
  const hitsMessageThen = ({ seq, facts }: TraceEvent): boolean =>
    'message' in facts && run.events.some(({ cause, atUs }) => cause === seq && atUs === fromUs);
  const isMeant = (event: TraceEvent): boolean =>
    event.kind.startsWith('fault.') &&
    (event.atUs === fromUs || hitsMessageThen(event)) &&
    event.kind === `fault.${kind ?? event.kind.slice('fault.'.length)}` &&
    (event.node < 0 || named < 0 || event.node === named);
  return unless(run.events.some(isMeant), 'there is no such fault then');
}

export const MARK_CHECKS: Checks<TimelineClaim> = {
  'failover.start_killed': happened('fault.kill', 'fault.restart'),
  'failover.start_paused': happened('fault.pause'),
  'failover.start_powerCut': happened('fault.powerCut'),
  'failover.start_crashed': happened('node.exited', 'node.crashed'),
  'failover.start_partitioned': isCutOff,
  'failover.start_silent': isSilent,
  'failover.start_shutdown': beginsOutage,
  'failover.start_earlier': beginsOutage,
  'failover.start_rollout': happened('fault.rollout'),
  'failover.start_manual': ({ run, fromUs }) =>
    unless(
      run
        .logged('failover.ordered', 'failover.paused', '+try-failover')
        .some(({ atUs }) => Math.abs(atUs - fromUs) <= COMMAND_US),
      'no log has such an order then',
    ),
  'failover.lossMark': ({ run, fromUs }) =>
    unless(
      run.writes.count(
        'lost',
        run.acknowledged.filter(({ atUs }) => atUs <= fromUs),
      ).most > 0,
      'every earlier write is stored',
    ),
  'failover.end_resumed': ends(endsOutage),
  'failover.end_resumedOn': ends(endsOutage),
  'failover.end_resumedLater': endsOutage,
  'failover.end_firstWrite': ends(isFirstWrite),
  'failover.end_promoted': ends(isMasterThen),
  'failover.end_completed': ends(isMasterThen),
  'failover.end_ended': ends(isLabel),
  'failover.count': countsPromotions,
  'failover.countCompleted': countsPromotions,
  'failover.note_shard': (claim) => claim.inner(claim.params['note']),
  'failover.note_part': (claim) => claim.inner(claim.params['note']),
  'failover.note_timeout': hasTimeout,
  'failover.note_default': hasTimeout,
  'failover.note_syncing': wrongFullSync,
  'failover.note_synced': wrongFullSync,
  'failover.note_manual': isLabel,
  'failover.note_unmonitored': ({ now }) =>
    unless(!now.isCluster && now.sentinels.length === 0, 'there is one'),
  'failover.note_rollout': isLabel,
  'failover.note_rolloutFailover': ({ run }) =>
    unless(
      run.inputs.some(({ input }) => input.type === 'rollout.start' && input.failsOver),
      'no rollout fails over',
    ),
};

/** A typed command may also promote a replica, with or without replacing a master. */
function countsPromotions({ run, params }: TimelineClaim): Verdict {
  const promotions = run.logged('failover.won', '+promoted-slave');
  // Two Sentinels may report the promotion of the same replica.
  const promoted = promotions.map(({ node, facts }) => facts['subject'] ?? node);
  const least = new Set(promoted).size;
  const others = run.logged('role.master').filter(({ facts }) => facts['by'] !== 'election');
  const most = promotions.length + others.length;
  return outside(Number(params['count']), { least, most }, 'the number of logged promotions');
}
