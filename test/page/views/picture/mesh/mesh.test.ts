import { beforeAll, describe, expect, test } from 'vitest';
import { overlaps } from '../../../../../src/page/charts/cards/Box.ts';
import {
  arrangeMesh,
  countUndrawnCuts,
  geometryOf,
  shapeOf,
} from '../../../../../src/page/views/picture/mesh/arrangeMesh.ts';
import { labelOf } from '../../../../../src/page/views/picture/mesh/describeNews.ts';
import { narrowNews } from '../../../../../src/page/views/picture/cards/messages/narrowNews.ts';
import { placeMessages } from '../../../../../src/page/views/picture/mesh/placeMessages.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { fitIn } from '../../../../support/cardsOf.ts';
import { meshOf } from '../../../../support/meshOf.ts';

beforeAll(startWords);

type Mesh = ReturnType<typeof meshOf>;

function endsWith({ model, nameOf }: Mesh, flag: 'isCutOff' | 'waits'): readonly string[] {
  return model.links.flatMap(({ ends }) =>
    ends.flatMap((end, at) =>
      end[flag] ? `${nameOf(end.node)}<${nameOf(ends[1 - at]!.node)}` : [],
    ),
  );
}

function labelsOf({ messages, nameOf }: Mesh): readonly string[] {
  return messages.map(({ message }) => labelOf(message, nameOf, fitIn().t));
}

test('a one-way cut is drawn before the node that receives nothing', () => {
  const mesh = meshOf('mode cluster', ['4 CUT-ONE-WAY B C'], 4.1);

  expect(endsWith(mesh, 'isCutOff')).toEqual(['C<B']);
  expect(mesh.model.links).toHaveLength(15);
  expect(mesh.model.sides).toHaveLength(1);
});

test('the PINGs to a paused node wait in front of it, and their senders wait for a reply', () => {
  const mesh = meshOf('mode cluster', ['4 pause A'], 5.8);
  const waiting = mesh.messages.filter(({ stage }) => stage === 'waiting');

  expect(waiting.map(({ message }) => message.to)).toEqual([0, 0, 0, 0, 0]);
  expect(endsWith(mesh, 'waits').toSorted()).toEqual(['A/1<A', 'B/1<A', 'B<A', 'C/1<A', 'C<A']);
});

test.each([
  ['mode cluster', ['4 cut A, A/1, B from all'], 0, 1],
  ['masters 6', ['4 cut A, A/1, B from all', '4 cut C, C/1, D from all'], 0, 2],
  [
    'masters 15',
    ['4 kill A', '4 cut B, C from D, E, F, G, H, I, J, K, L, M, N, O, B/1, C/1, D/1, E/1'],
    0,
    0,
  ],
  ['masters 15', ['4 cut B from C'], 1, 0],
])('%s with %j has %i cut links and %i lines of partitions', (settings, faults, links, lines) => {
  const { model } = meshOf(settings, faults, 4.1);
  const geometry = geometryOf(shapeOf(model), { width: 67, height: 26, smallEm: 0.86 });
  const arranged = arrangeMesh(model, geometry, [], fitIn());

  expect(arranged.links.filter(({ ends }) => ends[0].isCutOff)).toHaveLength(links);
  expect(arranged.layout.dividers).toHaveLength(lines);
  expect(countUndrawnCuts(model) > 0).toBe(links + lines === 0);
});

test('a large mesh draws no routine heartbeat, and counts them', () => {
  const mesh = meshOf('masters 15', [], 6);

  expect(mesh.messages).toEqual([]);
  expect(mesh.hiddenPerSecond).toBeGreaterThan(100);
});

test('no label says that a killed master is back when the Sentinels stop reporting it', () => {
  const { capture, nameOf } = meshOf('mode sentinel', ['12 kill A'], 15);
  const withdrawals = capture.messages.filter(({ news }) => news[0]?.kind === 'withdrawn');

  expect(new Set(withdrawals.map((one) => labelOf(one, nameOf, fitIn().t)))).toEqual(
    new Set(['no report on A']),
  );
});

/** In em: the tab with its panel, a projector, a lesson's stage and a phone. */
const ROOMS = [
  [67, 26],
  [46, 18],
  [55, 16],
  [27, 22],
] as const;

describe.each([
  ['masters 3; replicas 0', ['4 kill A']],
  ['mode cluster', ['4 kill A']],
  ['masters 6', ['4 cut A, A/1, B from all', '4 cut C, C/1, D from all']],
  ['masters 15', ['4 kill A']],
  ['masters 30', ['4 pause A']],
  ['mode sentinel; sentinels 5', ['4 kill A']],
])('%s', (settings, faults) => {
  const early = meshOf(settings, faults, 5.5);
  const { subject } = early.model;
  const firstNews = early.capture.messages.filter(
    (one) =>
      one.sentUs > 5_500_000 &&
      ((subject && narrowNews(one, subject).shownNews) ?? one.news).length > 0,
  );
  const meshes = [firstNews[0], firstNews.at(-1)].map((one) =>
    meshOf(settings, faults, one!.readUs / 1e6 + 0.002),
  );

  test.each(['en', 'zh'])('no label covers another, or leaves the room: %s', (language) => {
    for (const { model, messages } of meshes)
      for (const [width, height] of ROOMS) {
        const fit = fitIn(language);
        const geometry = geometryOf(shapeOf(model), { width, height, smallEm: 0.86 });
        const arranged = arrangeMesh(model, geometry, [], fit);
        const placed = placeMessages(messages, model, arranged, [], fit);
        const boxes = [
          ...geometry.layout.boxes,
          ...[...arranged.meters, ...placed.names].map(({ box }) => box),
          ...placed.messages.flatMap(({ label }) => label ?? []),
        ];
        const isOutside = (box: (typeof boxes)[0]) =>
          box.x < 0 || box.y < 0 || box.x + box.width > width || box.y + box.height > height;

        expect(boxes.filter(isOutside), `${width}×${height}`).toEqual([]);
        expect(
          boxes.filter((box, at) => boxes.slice(at + 1).some((other) => overlaps(box, other))),
          `${width}×${height}`,
        ).toEqual([]);
      }
  });

  test('news is on the screen when it has just arrived', () => {
    for (const mesh of meshes)
      expect(labelsOf(mesh).join()).toMatch(/FAIL|down|master|vote|report|slots/);
  });
});

test('a Sentinel is as wide as it is high, so that its links end at its circle', () => {
  const { model } = meshOf('mode sentinel', [], 1);
  const { layout } = geometryOf(shapeOf(model), { width: 66, height: 26, smallEm: 0.93 });
  const round = model.nodes.filter((_, at) => layout.boxes[at]!.width === layout.boxes[at]!.height);

  expect(round.map(({ name }) => name)).toEqual(['S1', 'S2', 'S3']);
});
