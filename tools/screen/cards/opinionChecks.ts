/** Checks for what a card says about its node's view of the others, and about elections. */
import {
  clusterElection,
  INELIGIBLE,
  isForced,
  isIneligible,
  lastLogged,
  lastVoteBeside,
  sentinelElection,
} from '../evidence/elections.ts';
import { hasFlag } from '../evidence/replies.ts';
import type { SentinelReport } from '../evidence/Servers.ts';
import { listKnown } from '../headline/formingChecks.ts';
import {
  differs,
  parseDuration,
  seconds,
  unless,
  type Checks,
  type Verdict,
} from '../Judgement.ts';
import type { CardClaim } from './CardClaim.ts';

/** A replica starts its election in its first cron tick after the delay. */
const CRON_US = 110_000;

const flags =
  (flag: string) =>
  ({ now, node, params }: CardClaim): Verdict => {
    const flagged = now.flagged(node, flag).map((one) => now.nameOf(one));
    const isTrue = String(params['names'])
      .split(',')
      .every((name) => flagged.includes(name));
    return unless(isTrue, `its CLUSTER NODES has ${flag} for [${flagged.join()}]`);
  };

const flagsMany =
  (flag: string) =>
  ({ now, node, params }: CardClaim): Verdict =>
    differs(
      params['count'] ?? 0,
      now.flagged(node, flag).length,
      `the number of its ${flag} flags`,
    );

const ofSentinel =
  (check: (report: SentinelReport, claim: CardClaim) => Verdict) =>
  (claim: CardClaim): Verdict => {
    const report = claim.now.sentinel(claim.node);
    return report === null ? 'it monitors no master' : check(report, claim);
  };

const seesMaster = (flag: string, isSet = true) =>
  ofSentinel(({ master }, { named }) =>
    unless(
      master.node === named && hasFlag(master.fields, flag) === isSet,
      `its master is node ${master.node}, with the flags ${master.fields['flags']}`,
    ),
  );

const isInState = (...states: readonly string[]) =>
  ofSentinel(({ master, replicas }, { named }) => {
    const state = master.fields['failover-state'] ?? 'none';
    const promoted = replicas.find(({ fields }) => hasFlag(fields, 'promoted'))?.node;
    return unless(
      states.includes(state) && (named < 0 || named === promoted),
      `its failover-state is ${state}, for node ${promoted}`,
    );
  });

const PROMOTING = ['send_slaveof_noone', 'wait_promotion'];
const RECONFIGURING = ['reconf_slaves', 'update_config'];

const names = ofSentinel(({ named }, { now, params }) =>
  differs(params['name'], now.nameOf(named), 'its reply to GET-MASTER-ADDR-BY-NAME'),
);

function waits({ now, node, named, params }: CardClaim): Verdict {
  const pastMs = Number(params['past']) * 1_000;
  const { fields = {} } = now.sentinel(node)?.master ?? {};
  const timeoutMs = now.isCluster
    ? now.config(node, 'cluster-node-timeout')
    : fields['down-after-milliseconds'];
  const sentMs = now.clusterNodes(node).find(({ id }) => now.nodeWithId(id) === named)?.pingSentMs;
  const silentMs = now.isCluster
    ? sentMs
      ? now.clockMs(node) - sentMs
      : 0
    : Number(fields['last-ping-sent']) || Number(fields['last-ok-ping-reply']);
  const roundingMs = 51;
  return (
    differs(Number(params['all']) * 1_000, timeoutMs, 'its timeout') ??
    unless(silentMs >= pastMs - roundingMs, `it has had no reply for only ${silentMs} ms`)
  );
}

function isCandidate({ run, now, node }: CardClaim): Verdict {
  const election = (now.isCluster ? clusterElection : sentinelElection)(run, node);
  return unless(election !== null, 'it is not collecting votes');
}

function startsElection({ run, node, params }: CardClaim): Verdict {
  const { least, most } = parseDuration(params['time']);
  const { events } = run.later(most + CRON_US);
  const own = events.slice(run.events.length).filter((event) => event.node === node);
  const start = own.find(({ kind }) => kind === 'failover.started');
  // Each cron tick on the way fires up to a millisecond late, and the card can only estimate that.
  const jitterUs = (Math.ceil(least / CRON_US) || 1) * 1_000;
  if (start !== undefined && start.atUs - run.nowUs >= least - jitterUs) return null;
  // The countdown holds unless the replica learns something new first.
  const isOvertaken = own.some(({ kind }) =>
    /^(failover\.(rankRaised|rescheduled)|role\.|node\.failCleared|fault\.|node\.exited)/.test(
      kind,
    ),
  );
  // The card states the schedule. If the data is too old by then, the replica's log has the time.
  const scheduled = lastLogged(run, node, 'failover.scheduled');
  const dueInUs =
    (scheduled?.atUs ?? NaN) + Number(scheduled?.facts['delayMs']) * 1_000 - run.nowUs;
  const hasAged = own.some(({ facts }) => facts['reason'] === 'dataTooOld');
  if (hasAged && Math.max(0, dueInUs) >= least - CRON_US && dueInUs <= most + CRON_US) return null;
  const found = start ? `after ${seconds(start.atUs - run.nowUs)}` : 'no election then';
  return unless(isOvertaken, `it starts ${found}`);
}

const rates =
  (isTrue: (report: SentinelReport, claim: CardClaim) => boolean) => (claim: CardClaim) =>
    unless(
      claim.now.sentinelReports().some((report) => isTrue(report, claim)),
      'no Sentinel reports that',
    );

export const OPINION_CHECKS: Checks<CardClaim> = {
  'cards.suspects': flags('fail?'),
  'cards.seesFail': flags('fail'),
  'cards.suspectsMany': flagsMany('fail?'),
  'cards.seesFailMany': flagsMany('fail'),
  'cards.knows': ({ now, node, params }) => {
    const known = listKnown(now, node).toSorted((a, b) => a - b);
    return differs(
      params['names'],
      known.map((one) => now.nameOf(one)),
      'its CLUSTER NODES',
    );
  },
  'cards.waits': waits,
  'cards.electionIn': startsElection,
  'cards.candidate': isCandidate,
  'cards.votedFor': ({ run, now, node, params }) => {
    const vote = lastVoteBeside(run, node, now.nodeNamed(params['name']));
    return differs(params['name'], now.nameOf(Number(vote)), 'its last vote');
  },
  'cards.names': names,
  'cards.namesOutdated': (claim) =>
    names(claim) ??
    unless(!claim.now.currentMasters(0).includes(claim.named), 'no Sentinel has a newer master'),
  'cards.namesNone': ({ now, node }) =>
    unless((now.sentinel(node)?.named ?? -1) < 0, 'it names a master'),
  'cards.monitorsUnknown': seesMaster('s_down', false),
  'cards.unknownDown': seesMaster('s_down'),
  'cards.seesUp': seesMaster('s_down', false),
  'cards.odown': seesMaster('o_down'),
  'cards.sdown': seesMaster('s_down'),
  'cards.tilt': ({ now, node }) =>
    differs(1, now.info(node, 'sentinel')['sentinel_tilt'], 'sentinel_tilt'),
  'cards.leader': (claim) =>
    isForced(claim.now.sentinel(claim.node))
      ? null
      : isInState('select_slave', ...PROMOTING, ...RECONFIGURING)(claim),
  'cards.selects': isInState('select_slave'),
  'cards.promotes': isInState(...PROMOTING),
  'cards.repoints': isInState(...RECONFIGURING),
  'cards.chosen': rates(({ replicas }, { node }) =>
    replicas.some((one) => one.node === node && hasFlag(one.fields, 'promoted')),
  ),
  'cards.eligible': rates((report, { node, params }) => {
    const { fields } = report.replicas.find((one) => one.node === node) ?? {};
    return (
      !INELIGIBLE.some((reason) => isIneligible(report, node, reason)) &&
      fields?.['slave-priority'] === String(params['priority']) &&
      fields['slave-repl-offset'] === String(params['offset']).replaceAll(/\D/g, '')
    );
  }),
  ...Object.fromEntries(
    INELIGIBLE.map((reason) => [
      `sentinels.ineligible_${reason}`,
      rates((report, { node }) => isIneligible(report, node, reason)),
    ]),
  ),
};
