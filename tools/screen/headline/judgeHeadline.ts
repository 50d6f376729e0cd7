/** Judges the headline's statements, its length, what it leaves out, its buttons and its count of writes. */
import type { Statement } from '../../../src/analysis/runs/headline/Statement.ts';
import type { Suggestion } from '../../../src/analysis/runs/headline/suggestions.ts';
import { SLOT_COUNT } from '../../../src/model/base/slotCount.ts';
import { formatDuration } from '../../../src/model/base/formatTime.ts';
import {
  differs,
  outside,
  unless,
  verdictOf,
  type Checks,
  type Judgement,
  type Verdict,
} from '../Judgement.ts';
import { countAssigned, countJoined, listKnown } from './formingChecks.ts';
import { kindOf, wrongStatement } from './judgeStatement.ts';
import type { ShownHeadline } from './readHeadline.ts';
import type { Evidence } from './StatementClaim.ts';
import { wrongSubject } from './wrongSubject.ts';

const WORDS_MAX = 34;
const SENTENCES_MAX = 2;
const SAYS_OUTAGE = /fail|blocked|unavailable|outage|cluster is down/;

const isRunningMaster = ({ now, node }: Evidence & Suggestion): Verdict =>
  unless(now.isRunning(node) && now.isMaster(node), 'it is not a running master');

const OFFER_CHECKS: Checks<Evidence & Suggestion> = {
  kill: isRunningMaster,
  isolate: isRunningMaster,
  restart: ({ now, node }) =>
    unless(now.isDead(node) && now.hasPower(node), 'it cannot be restarted'),
  resume: ({ now, node }) => differs('paused', now.stateOf(node), 'it'),
  powerOn: ({ now, node }) => unless(!now.hasPower(node), 'it has power'),
  heal: ({ now }) => unless(now.faults.length > 0, 'there is no network fault'),
  meet: ({ now }) => unless(countJoined(now) < now.dataNodes.length, 'all nodes have joined'),
  slots: ({ now }) => unless(countAssigned(now) < SLOT_COUNT, 'all slots are assigned'),
  replicas: ({ now }) =>
    unless(
      now
        .owners()
        .flatMap((owner) => listKnown(now, owner))
        .every((node) =>
          now.owners().every((owner) => owner === node || listKnown(now, node).includes(owner)),
        ),
      'a member does not know every master',
    ),
  openSlot: ({ now }) =>
    unless(
      now.dataNodes.some((node) => now.latest(node).myself(node)?.open.length),
      'no slot is open',
    ),
  why: ({ summary, countWrites }) =>
    outside(summary.ledger.lost, countWrites('lost'), 'the number of lost writes'),
};

/** Whether a statement says that the deployment is not complete, which explains failing writes. */
export function isUnfinished(lead: Statement | null): boolean {
  if (lead?.kind === 'lab')
    return [
      'empty',
      'stopped',
      'powerOff',
      'onlySentinels',
      'noMaster',
      'loneNode',
      'incomplete',
    ].includes(lead.state);
  return lead?.kind === 'forming' && lead.stage !== 'noReplicas';
}

/** @param text the headline in English */
export function judgeHeadline(
  { headline }: ShownHeadline,
  text: string,
  evidence: Evidence,
): readonly Judgement[] {
  const { now } = evidence;
  const statements = [headline.lead, headline.support].filter((one) => one !== null);
  const claim = `"${text}"`;
  const failing = now.shards.find((shard) => !now.isWritable(shard));
  const saysOutage =
    isUnfinished(headline.lead) ||
    (['outage', 'starting'].includes(headline.lead?.kind ?? '') && SAYS_OUTAGE.test(text));
  const [rival] = now.splitBrain();
  // An operation without an outage has a length of 0, which its sentence does not give.
  const lengths = statements
    .filter((one) => one.kind !== 'operationClients' || one.outageUs > 0)
    .flatMap((one) => ('outageUs' in one ? (one.outageUs ?? []) : []));
  const ofText = {
    length: wrongLength(text),
    subject: wrongSubject(text, evidence),
    saysOutage: unless(failing === undefined || saysOutage, `writes to shard ${failing} fail`),
    saysSplitBrain: unless(
      rival === undefined || /split brain/i.test(text),
      `${now.nameOf(rival ?? -1)} and another master accept the same writes`,
    ),
    rounding: unless(
      lengths.every((us) => text.includes(formatDuration(us))),
      'the timeline rounds that length differently',
    ),
  };
  return [
    ...statements.map((one) => ({
      kind: `headline.${kindOf(one)}`,
      claim,
      why: wrongStatement(one, evidence),
    })),
    ...Object.entries(ofText).map(([name, why]) => ({ kind: `headline.${name}`, claim, why })),
    judgeCounts(evidence),
    ...headline.offers.map((offer) => ({
      kind: `button.${offer.action}`,
      claim: now.nameOf(offer.node),
      why: verdictOf(OFFER_CHECKS, offer.action, { ...evidence, ...offer }),
    })),
  ];
}

/** Judges the status line below the headline. */
function judgeCounts({ run, summary, countWrites }: Evidence): Judgement {
  const { acked, lost, atRisk } = summary.ledger;
  const why =
    differs(acked, run.acknowledged.length, 'the number of acknowledgements') ??
    outside(lost, countWrites('lost'), 'the number of lost writes') ??
    outside(atRisk, countWrites('atRisk'), 'the number of writes at risk');
  return {
    kind: 'headline.writes',
    claim: `${lost} lost, ${atRisk} at risk, ${acked} acknowledged`,
    why,
  };
}

export function wrongLength(text: string): Verdict {
  const words = text.match(/\S+/g) ?? [];
  const sentences = text.match(/[.?](?=\s|$)/g) ?? [];
  return unless(
    words.length <= WORDS_MAX && sentences.length <= SENTENCES_MAX,
    `it has ${words.length} words in ${sentences.length} sentences`,
  );
}
