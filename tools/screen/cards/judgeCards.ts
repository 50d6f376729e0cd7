/** Lists every claim of the card picture, and compares each with the servers' answers. */
import { marks as readMarks, summarize } from '../../../src/simulator/engine/index.ts';
import type { Marks } from '../../../src/model/protocol/Marks.ts';
import { CLIENT_END } from '../../../src/model/protocol/Frame.ts';
import type {
  Card,
  CardsModel,
  CardLink,
} from '../../../src/page/views/picture/cards/CardsModel.ts';
import type { Phrase } from '../../../src/page/views/picture/cards/Phrase.ts';
import type { Deployment } from '../evidence/Deployment.ts';
import { lastVoteBeside } from '../evidence/elections.ts';
import { isMoveRequested } from '../evidence/operations.ts';
import type { RecordedRun } from '../evidence/RecordedRun.ts';
import { hasFlag } from '../evidence/replies.ts';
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
import { judgeCuts } from './judgeCuts.ts';
import { judgeDrawnMarks } from './judgeDrawnMarks.ts';
import { judgeLanes } from './judgeLanes.ts';
import { MARK_TEXT_CHECKS } from './markTextChecks.ts';
import { OPERATION_CHECKS } from './operationChecks.ts';
import { OPINION_CHECKS } from './opinionChecks.ts';
import { PICTURE_CHECKS, type PictureClaim } from './pictureChecks.ts';
import { ROLE_CHECKS } from './roleChecks.ts';

const CARD_CHECKS = {
  ...ROLE_CHECKS,
  ...DATA_CHECKS,
  ...OPINION_CHECKS,
  ...OPERATION_CHECKS,
  ...MARK_TEXT_CHECKS,
};

export function judgeCards(model: CardsModel, run: RecordedRun): readonly Judgement[] {
  const { now } = run;
  const marks = readMarks(run.world, run.events, {}, summarize(run.world, run.events));
  return [
    ...judgeDrawnMarks(model, marks, now),
    ...judgeCuts(model, now),
    ...judgeLanes(model, now),
    ...model.cards.flatMap((card) => judgeCard(card, model, marks, run)),
    ...placedPhrases(model).map(([{ key, params }, place]) => {
      const named = now.nodeNamed(params['name']);
      const claim = {
        run,
        now,
        marks,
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
      why: verdictOf(LINK_CHECKS, link.kind, { ...link, run, now, marks }),
    })),
  ];
}

export function phrasesOfCard({ role, badges, lines, ring }: Card): readonly Phrase[] {
  const ofLines = lines.flatMap((line) => {
    return line.kind === 'lag' && line.detail !== null ? [line.phrase, line.detail] : line.phrase;
  });
  return [role, ...badges, ...ofLines, ...(ring ? [ring.says] : [])];
}

type Placed = readonly [Phrase, Partial<Pick<PictureClaim, 'slots' | 'members'>>];

/** The phrases outside the cards, each with the slots or the nodes that it describes. */
export function placedPhrases({ bar, bands, places, clients }: CardsModel): readonly Placed[] {
  const segments = bar.kind === 'slots' ? bar.segments : [];
  return [
    ...[bar.verdict, ...clients].map((phrase): Placed => [phrase, {}]),
    ...segments.map(({ says, first, last }): Placed => [says, { slots: { first, last } }]),
    ...[...bands, ...places].flatMap(({ heading, view, nodes, side }) => {
      // The heading of a site repeats the phrases of its side of the partition.
      const ofSide = bands[side ?? -1]?.heading ?? [];
      return [...heading, ...(view ? [view] : [])]
        .filter((phrase) => !ofSide.includes(phrase))
        .map((phrase): Placed => [phrase, { members: nodes }]);
    }),
  ];
}

function judgeCard(
  card: Card,
  { piles }: CardsModel,
  marks: Marks,
  run: RecordedRun,
): readonly Judgement[] {
  const { now } = run;
  const { node, name, look } = card;
  const captions = piles.flatMap((pile) => (pile.node === node ? pile.caption : []));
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
    ...[...phrasesOfCard(card), ...captions].map(({ key, params }) => ({
      kind: key,
      claim: `${name} ${JSON.stringify(params)}`,
      why: verdictOf(CARD_CHECKS, key, {
        run,
        now,
        marks,
        node,
        params,
        named: now.nodeNamed(params['name']),
      }),
    })),
  ];
}

/** No packet may pass between two bands, and packets must connect all the nodes of one band. */
function judgeSides({ bands }: CardsModel, now: Deployment): Verdict {
  return firstOf(
    bands.map(({ nodes }) => {
      const reached = new Set(nodes.slice(0, 1));
      for (const a of reached)
        for (const b of now.all) if (!now.drops(a, b) || !now.drops(b, a)) reached.add(b);
      return differs(
        nodes,
        now.all.filter((node) => reached.has(node)),
        'the side that packets connect',
      );
    }),
  );
}

/** Asks a Sentinel now, at the start of the clients' last lookup, and before each of its later events. */
function hasNamed(run: RecordedRun, sentinel: number, master: number): boolean {
  const beganUs = run.world.clients.searches[0]?.beganUs ?? 0;
  const later = run.events.filter(({ node, atUs }) => node === sentinel && atUs > beganUs);
  return [run.nowUs, beganUs, ...later.map(({ atUs }) => atUs - 1)].some(
    (atUs) => run.at(atUs).sentinel(sentinel)?.named === master,
  );
}

const LINK_CHECKS: Checks<
  CardLink & { readonly run: RecordedRun; readonly now: Deployment; readonly marks: Marks }
> = {
  replication: ({ now, marks, from, to, state, syncShare = null }) => {
    const pile = marks.replicas.find(({ node }) => node === to);
    if (state !== 'broken' && syncShare !== pile?.syncShare)
      return 'the progress of its sync differs';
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
  monitor: ({ now, from, to, state }) => {
    const { node, fields } = now.sentinel(from)?.master ?? {};
    const answering = now.isRunning(to) && !hasFlag(fields, 's_down') ? 'up' : 'connecting';
    return (
      differs(to, node, 'its master') ??
      differs(state, now.areConnected(from, to) ? answering : 'broken', 'the link')
    );
  },
  promotion: ({ now, from, to }) =>
    differs(
      to,
      now.sentinel(from)?.replicas.find(({ fields }) => hasFlag(fields, 'promoted'))?.node,
      'the replica that it promotes',
    ),
  lookup: ({ run, now, to, state, label }) =>
    unless(now.sentinels.includes(to), 'it is not a Sentinel') ??
    differs(state === 'up', now.answersClients(to), '"it answers the clients"') ??
    unless(
      label?.key === 'cards.lookupOpen' || hasNamed(run, to, now.nodeNamed(label?.params['name'])),
      'it has not named that master since the lookup began',
    ),
  peer: ({ now, from, to, state }) =>
    differs(state === 'broken', now.drops(from, to), '"packets are dropped"'),
  heartbeat: ({ now, from, to }) =>
    unless(
      [from, to].every((node) => now.isRunning(node) && now.isMaster(node)),
      'one of them is no running master',
    ),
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
  vote: ({ run, from, to }) => differs(to, lastVoteBeside(run, from, to), 'its last vote'),
  report: ({ now, from, to }) =>
    unless(
      !now.drops(from, to) &&
        now.dataNodes.some((node) => now.nodesFlagging(node, 'suspected').includes(from)),
      'it suspects no node, or its packets are dropped',
    ),
};
