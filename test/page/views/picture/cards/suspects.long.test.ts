/** While several nodes are suspected, the picture and the headline follow one of them. */
import { createElement } from 'react';
import { beforeAll, expect, test } from 'vitest';
import { gossipView } from '../../../../../src/simulator/engine/index.ts';
import type { RunAtMoment } from '../../../../../src/page/views/picture/cards/CardsMoment.ts';
import { Meter } from '../../../../../src/page/views/picture/cards/marks/Meter.tsx';
import { say } from '../../../../../src/page/views/picture/cards/Phrase.ts';
import { readCards } from '../../../../../src/page/views/picture/cards/readCards.ts';
import { readMesh } from '../../../../../src/page/views/picture/mesh/readMesh.ts';
import { listChips } from '../../../../../src/page/views/picture/cards/suspects/listChips.ts';
import { readHeadline } from '../../../../../tools/screen/headline/readHeadline.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { momentOf, saidBy, scriptedRun } from '../../../../support/cardsOf.ts';
import { meshOf } from '../../../../support/meshOf.ts';
import type { ObservedRun } from '../../../../support/observedRun.ts';
import { renderView } from '../../../../support/renderView.ts';

beforeAll(startWords);

const [A, B, D] = [0, 1, 3];
const FIVE = 'masters 5';
const CUT = '4 cut B, D, A/1, C/1, E/1 from A, C, E, B/1, D/1';

const subjectOf = (run: ObservedRun, wanted: readonly string[] = []): number | undefined =>
  momentOf(run, 0, wanted).summary.marks?.suspicions?.subject;

function atElection(): ObservedRun {
  return scriptedRun(FIVE, [CUT], 6).until(
    ({ failovers }) => failovers.length > 1 && failovers.every(({ failAtUs }) => failAtUs >= 0),
    5_000,
  );
}

function headlineOf(run: ObservedRun, { summary }: RunAtMoment = momentOf(run)) {
  return readHeadline({ world: run.world, events: run.sink.events, inputs: [] }, summary).headline;
}

test('the suspects are those of the majority, and the replicas share a chip', () => {
  const chipsOf = (wanted: readonly string[]) =>
    listChips(momentOf(atElection(), 0, wanted).summary.marks?.suspicions);

  expect(chipsOf([])).toEqual([
    { node: B, count: 1, isSubject: true },
    { node: D, count: 1, isSubject: false },
    { node: 5, count: 3, isSubject: false },
  ]);
  expect(chipsOf(['C/1']).map(({ isSubject }) => Number(isSubject))).toEqual([0, 0, 0, 1, 0]);
});

test('the subject stays through its failover, and a single suspect is no subject', () => {
  const run = scriptedRun(FIVE, [CUT], 4);

  for (let ms = 4_250; ms < 14_000; ms += 250) expect(subjectOf(run.to(ms))).toBe(B);
  expect(subjectOf(scriptedRun(FIVE, ['4 kill B'], 6.5))).toBeUndefined();
});

test('a later failure does not take the place of a running one', () => {
  expect(subjectOf(scriptedRun(FIVE, ['4 kill D', '5 kill B'], 6))).toBe(D);
});

test('the first wanted node that is suspected becomes the subject', () => {
  expect(subjectOf(atElection(), ['A', 'D', 'B'])).toBe(D);
});

test.each([
  ['B', B],
  ['D', D],
])('the rings, the first meter and the headline are about %s', (name, node) => {
  const run = atElection();
  const moment = momentOf(run, 0, [name]);
  const { meters } = readCards(moment);
  // Only a step that names the opinions keeps the rings during an election.
  const { cards } = readCards({ ...moment, shown: ['opinions'] });
  const mesh = readMesh({
    ...moment,
    summary: { ...moment.summary, gossip: gossipView(run.world, -1) },
  });

  for (const nodes of [cards, mesh?.nodes ?? []]) {
    expect(nodes.flatMap(({ ring }) => ring?.peer ?? [])).toEqual(Array(5).fill(node));
    expect(nodes.filter(({ isSubject }) => isSubject).map((one) => one.name)).toEqual([name]);
  }
  expect(meters[0]?.says.params['about']).toBe(name);
  expect(headlineOf(run, moment)).toMatchObject({
    lead: { affected: { shard: node } },
    support: { failover: { master: node } },
  });
});

test('the other election keeps its meter', () => {
  const run = atElection();
  const { meters, names } = readCards(momentOf(run.to(run.world.nowUs / 1_000 + 150)));

  expect(meters.flatMap(({ kind, node }) => (kind === 'votes' ? names[node] : []))).toEqual([
    'B/1',
    'D/1',
  ]);
});

test('a meter on a narrow card keeps its names if only one of them is long', () => {
  const boxes = ['A', 'C', 'E', 'B', 'D/1'];
  const says = say('cards.meter_votes', 'plain', { name: 'B/1', about: 'B', have: 3, need: 3 });
  const meter = {
    node: 6,
    kind: 'votes',
    about: 1,
    titled: 'votes',
    needed: 3,
    count: 3,
    boxes,
    says,
  } as const;
  const html = renderView(createElement(Meter, { meter, width: 12.3, isOnCard: true }));

  expect([...html.matchAll(/>([^<]*)<\/b>/g)].map(([, name]) => name)).toEqual(boxes);
});

test('the mesh points out only the reports about the subject', () => {
  const subjects = [6.6, 7, 7.4].flatMap((atS) =>
    meshOf(FIVE, [CUT], atS)
      .messages.filter(({ topic }) => topic === 'report' || topic === 'fail')
      .flatMap(
        ({ message }) => message.shownNews?.map(({ subject }) => subject) ?? message.suspects,
      ),
  );

  expect(new Set(subjects)).toEqual(new Set([B]));
});

test('a replica that is cut off from a healthy master states its lag without a pile', () => {
  const model = readCards(momentOf(scriptedRun(FIVE, [CUT], 5.5)));
  const lacking = model.piles.filter(({ kind }) => kind === 'lacking');

  expect(lacking.map(({ node }) => model.names[node])).toEqual(['B/1', 'D/1']);
  expect(saidBy(model, 'A/1').join()).toContain('behind');
});

test('no write is said to be at risk while that would answer a question', () => {
  const moment = momentOf(scriptedRun('', ['4 cut A from B, C, A/1, B/1, C/1'], 9));
  const says = (hidesRisk: boolean): boolean =>
    JSON.stringify(readCards({ ...moment, hidesRisk })).match(
      /"atRisk"[^:]|"atRisk":[1-9]|cards\.atRisk/,
    ) !== null;

  expect([says(false), says(true)]).toEqual([true, false]);
});

test.each([
  [['3 A> -c SET name Ada'], true],
  [['3 A> -c SET name Ada', '4 kill C'], false],
  [['3 A> -c SET name Ada', '4 cut C/1 from C'], false],
  [['3 cut C/1 from C', '4 A> -c SET name Ada'], true],
])('the arrows of a command go when a later fault begins: %j', (lines, isDrawn) => {
  const moment = momentOf(scriptedRun('', lines, 4.5));
  const atUs = Number.parseInt(lines.find((line) => line.includes('SET')) ?? '') * 1e6;
  const commands = [{ node: A, redirectedTo: B, argv: [], replies: [], atUs }];
  const summary = { ...moment.summary, typed: { commands, nodes: [] } };
  const { links } = readCards({ ...moment, summary, isConsoleOpen: true });

  expect(links.some(({ kind }) => kind === 'redirect')).toBe(isDrawn);
});

test('the headline offers Heal if only a partition keeps a dead master from being replaced', () => {
  const offersAfter = (fault: string) => headlineOf(scriptedRun('', ['4 kill A', fault], 7)).offers;

  expect(offersAfter('5 cut B from A, C, A/1, B/1, C/1')).toEqual([{ action: 'heal', node: -1 }]);
  expect(offersAfter('5 kill B')).toMatchObject([{ action: 'restart' }]);
});
