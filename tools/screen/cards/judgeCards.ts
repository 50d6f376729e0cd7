/** Lists every claim of the card picture, and compares each with the servers' answers. */
import { writeOf } from '../../../src/engine/keyspace/workloadValues.ts';
import { CLIENT_END } from '../../../src/protocol/Frame.ts';
import type { WriteCell, WriteRow } from '../../../src/protocol/LastWrites.ts';
import type { Card, CardsModel, Link } from '../../../src/views/picture/cards/CardsModel.ts';
import type { Phrase } from '../../../src/views/picture/cards/Phrase.ts';
import type { Deployment } from '../evidence/Deployment.ts';
import { lastLogged } from '../evidence/elections.ts';
import { isMoveRequested } from '../evidence/operations.ts';
import type { RecordedRun } from '../evidence/RecordedRun.ts';
import { holds } from '../evidence/StoredWrites.ts';
import {
  differs,
  firstOf,
  unless,
  verdictOf,
  type Checks,
  type Judgement,
  type Verdict,
} from '../Judgement.ts';
import { DATA_CHECKS } from './dataChecks.ts';
import { OPERATION_CHECKS } from './operationChecks.ts';
import { OPINION_CHECKS } from './opinionChecks.ts';
import { PICTURE_CHECKS, type PictureClaim } from './pictureChecks.ts';
import { ROLE_CHECKS } from './roleChecks.ts';

const CARD_CHECKS = { ...ROLE_CHECKS, ...DATA_CHECKS, ...OPINION_CHECKS, ...OPERATION_CHECKS };

export function judgeCards(model: CardsModel, run: RecordedRun): readonly Judgement[] {
  const { now } = run;
  return [
    ...model.cards.flatMap((card) => judgeCard(card, run)),
    ...placedPhrases(model).map(([{ key, params }, place]) => {
      const named = now.nodeNamed(params['name']);
      const claim = {
        run,
        now,
        params,
        named,
        slots: { first: 0, last: 0 },
        members: [],
        ...place,
      };
      return {
        kind: key,
        claim: JSON.stringify({ ...params, ...place }),
        why: verdictOf(PICTURE_CHECKS, key, claim),
      };
    }),
    {
      kind: 'cards.bands',
      claim: model.bands.map(({ nodes }) => nodes).join(' | '),
      why: judgeSides(model, now),
    },
    ...model.links.map((link) => ({
      kind: `cards.link.${link.kind}`,
      claim: `${now.nameOf(link.from)} to ${now.nameOf(link.to)} is ${link.state}`,
      why: verdictOf(LINK_CHECKS, link.kind, { ...link, run, now }),
    })),
  ];
}

export function phrasesOfCard({ role, badges, lines }: Card): readonly Phrase[] {
  const ofLines = lines.flatMap((line) => {
    if (line.kind === 'writes') return [];
    return line.kind === 'lag' && line.detail !== null ? [line.phrase, line.detail] : line.phrase;
  });
  return [role, ...badges, ...ofLines];
}

type Placed = readonly [Phrase, Partial<Pick<PictureClaim, 'slots' | 'members'>>];

/** The phrases outside the cards, each with the slots or the nodes that it describes. */
export function placedPhrases({ bar, bands, places, clients }: CardsModel): readonly Placed[] {
  const segments = bar.kind === 'slots' ? bar.segments : [];
  return [
    ...[bar.verdict, ...clients].map((phrase): Placed => [phrase, {}]),
    ...segments.map(({ says, first, last }): Placed => [says, { slots: { first, last } }]),
    ...[...bands, ...places].flatMap(({ heading, view, nodes }) =>
      [...heading, ...(view ? [view] : [])].map((phrase): Placed => [phrase, { members: nodes }]),
    ),
  ];
}

function judgeCard(card: Card, run: RecordedRun): readonly Judgement[] {
  const { now } = run;
  const { node, name, look, lines } = card;
  // A node that joins as a replica or has been removed is a master without slots, and is not drawn as one.
  const isOutside = ['cards.role_joiningReplica', 'cards.role_removed'].includes(card.role.key);
  const role = now.sentinels.includes(node)
    ? 'sentinel'
    : now.isMaster(node) && !isOutside
      ? 'master'
      : 'replica';
  return [
    {
      kind: 'cards.look',
      claim: `${name} ${look}`,
      why: differs(look, now.isRunning(node) ? role : 'stopped', 'it'),
    },
    ...phrasesOfCard(card).map(({ key, params }) => ({
      kind: key,
      claim: `${name} ${JSON.stringify(params)}`,
      why: verdictOf(CARD_CHECKS, key, {
        run,
        now,
        node,
        params,
        named: now.nodeNamed(params['name']),
      }),
    })),
    ...lines.flatMap((line) =>
      line.kind === 'writes'
        ? {
            kind: 'cards.lastWrites',
            claim: `${name} ${line.row.kind}`,
            why: judgeRow(line.row, run),
          }
        : [],
    ),
  ];
}

function judgeRow({ node, kind, shared, cells }: WriteRow, run: RecordedRun): Verdict {
  const server = run.lastServer(node);
  const judgeCell = ({ command, status, isHeld }: WriteCell): Verdict => {
    const [, key, value = ''] = /^SET key:(\d+) (\w+)/.exec(command) ?? [];
    const write = run.acknowledged.find(
      (one) => one.key === Number(key) && one.write === writeOf(value),
    );
    if (write === undefined) return unless(command === '', `no client had a reply to ${command}`);
    if (run.writes.isOverwritten(write)) return null;
    const statuses = run.writes.statusesOf(write);
    if (!statuses.includes(status))
      return `key:${key} is ${statuses.join(' or ')}, and not ${status}`;
    return kind === 'discarded' || run.writes.hasMigrated(write)
      ? null
      : differs(isHeld, holds(server, write), `"the node has key:${key}"`);
  };
  return firstOf([...shared, ...cells].map(judgeCell));
}

/**
 * No packet may pass between two bands, and packets must connect all the nodes of one band. If
 * packets are dropped within a band, the card of the sender or the receiver must say so.
 */
function judgeSides({ bands, cards }: CardsModel, now: Deployment): Verdict {
  const isMarked = (node: number): boolean =>
    cards.find((card) => card.node === node)?.badges.some(({ key }) => key.endsWith('Cut')) ===
    true;
  return firstOf(
    bands.map(({ nodes }) => {
      const reached = new Set(nodes.slice(0, 1));
      for (const a of reached)
        for (const b of now.all) if (!now.drops(a, b) || !now.drops(b, a)) reached.add(b);
      const unmarked = nodes.filter((node) => !isMarked(node));
      return (
        differs(
          nodes,
          now.all.filter((node) => reached.has(node)),
          'the side that packets connect',
        ) ??
        unless(
          unmarked.every((a) => unmarked.every((b) => !now.drops(a, b))),
          'packets are dropped between two cards that show no fault',
        )
      );
    }),
  );
}

const LINK_CHECKS: Checks<Link & { readonly run: RecordedRun; readonly now: Deployment }> = {
  replication: ({ now, from, to, state }) => {
    if (now.latest(to).masterOf(to) !== from) return 'ROLE names another master';
    const isSyncing = now.info(to)['master_sync_in_progress'] === '1';
    const isUp = (now.isLinkUp(to) || isSyncing) && !now.isDead(from) && !now.drops(from, to);
    const isShownUp = state !== 'broken' && state !== 'connecting';
    return unless(isUp === isShownUp, `the link is ${isUp ? 'up' : 'down'}`);
  },
  client: ({ now, from, to, state }) => {
    const isBroken = now.isDead(to) || now.isCutFromClients(to);
    return unless(
      from === CLIENT_END && isBroken === (state === 'broken'),
      'the clients’ access differs',
    );
  },
  peer: ({ now, from, to, state }) =>
    differs(state === 'broken', now.drops(from, to), '"packets are dropped"'),
  migration: ({ run, now, from, to }) =>
    unless(
      now
        .latest(from)
        .myself(from)
        ?.open.some(({ slot }) => now.targetOf(from, slot) === to) === true ||
        isMoveRequested(run, from, to),
      'no slot is migrating between them',
    ),
  redirect: ({ now }) =>
    unless(
      now.dataNodes.some((node) =>
        Object.keys(now.latest(node).info(node, 'errorstats')).some((name) =>
          /_(ASK|MOVED)$/.test(name),
        ),
      ),
      'no node has redirected a client',
    ),
  vote: ({ run, from, to }) =>
    differs(
      to,
      lastLogged(run, from, 'failover.voted', '+vote-for-leader')?.facts['candidate'],
      'its last vote',
    ),
  report: ({ now, from, to }) =>
    unless(
      !now.drops(from, to) &&
        now.dataNodes.some((node) => now.nodesFlagging(node, 'suspected').includes(from)),
      'it suspects no node, or its packets are dropped',
    ),
};
