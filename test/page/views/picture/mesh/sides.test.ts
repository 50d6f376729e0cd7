import { beforeAll, describe, expect, test } from 'vitest';
import { bottomOf, overlaps, rightOf, type Box } from '../../../../../src/page/charts/cards/Box.ts';
import { longestOf } from '../../../../../src/page/views/picture/cards/Phrase.ts';
import {
  arrangeMesh,
  geometryOf,
  shapeOf,
} from '../../../../../src/page/views/picture/mesh/arrangeMesh.ts';
import { fitHeading } from '../../../../../src/page/views/picture/mesh/fitHeading.ts';
import type { MeshModel } from '../../../../../src/page/views/picture/mesh/MeshModel.ts';
import { placeMessages } from '../../../../../src/page/views/picture/mesh/placeMessages.ts';
import { areApart } from '../../../../../src/page/views/picture/mesh/readSides.ts';
import { judgeMeshSides } from '../../../../../tools/screen/gossip/judgeMeshSides.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { fitIn } from '../../../../support/cardsOf.ts';
import { meshOf } from '../../../../support/meshOf.ts';

beforeAll(startWords);

const TWO_SITES = 'masters 5; sites 2';
const LAPTOP = { width: 67, height: 26, smallEm: 0.86 };
/** A laptop, a projector and a phone. */
const ROOMS = [LAPTOP, { ...LAPTOP, width: 46, height: 18 }, { ...LAPTOP, width: 27, height: 30 }];

function describeSides({ sides }: MeshModel): readonly string[] {
  return sides.map(({ sites, heading, writes }) =>
    [...sites.map(({ name }) => name), ...heading, ...(writes ? [writes] : [])]
      .map((phrase) => longestOf(fitIn().t, phrase))
      .join(' · '),
  );
}

function holds(outer: Box, inner: Box): boolean {
  return (
    inner.x >= outer.x &&
    inner.y >= outer.y &&
    rightOf(inner) <= rightOf(outer) &&
    bottomOf(inner) <= bottomOf(outer)
  );
}

test('each side says whether it has a majority, and whether it accepts writes now', () => {
  const sidesAt = (atS: number) =>
    describeSides(meshOf(TWO_SITES, ['4 isolate site 2'], atS).model);

  expect(describeSides(meshOf(TWO_SITES, [], 3).model)).toEqual(['Site 1 · Site 2']);
  expect(sidesAt(4.1)[1]).toBe('Site 2 · Minority · 2 of 5 masters · accepts writes');
  expect(sidesAt(12)).toEqual([
    expect.stringMatching(/^Site 1 · Majority · .* accepts writes$/),
    expect.stringMatching(/^Site 2 · Minority · .* not writable$/),
  ]);
});

describe.each([
  [TWO_SITES, [], 1],
  [TWO_SITES, ['4 isolate site 2'], 2],
  ['masters 3; replicas 2; sites 3', ['4 cut A, A/1, B from all'], 2],
  [TWO_SITES, ['4 cut A, A/1, B from all', '4 isolate C'], 3],
  ['masters 15; sites 3', ['4 isolate site 2', '4 isolate site 3'], 3],
  ['masters 15; sites 3', ['4 isolate A'], 2],
  ['mode sentinel; sites 3', ['4 isolate site 1'], 2],
])('%s with %j', (settings, faults, count) => {
  test.each(ROOMS)('every node stands in its region, in $width × $height em', (room) => {
    const { model } = meshOf(settings, faults, 4.1);
    const { layout, placeOf } = geometryOf(shapeOf(model), room);
    const boxOf = (node: number): Box => layout.boxes[placeOf(node)]!;

    expect(layout.dividers).toHaveLength(count - 1);
    expect(
      layout.boxes.filter((box, at) =>
        layout.boxes.slice(at + 1).some((one) => overlaps(box, one)),
      ),
    ).toEqual([]);
    model.sides.forEach(({ nodes, sites, heading, writes }, at) => {
      const side = layout.sides[at]!;
      expect(nodes.filter((node) => !holds(side.box, boxOf(node)))).toEqual([]);
      expect(
        side.sites.flatMap(({ box }, index) =>
          sites[index]!.nodes.filter((node) => !holds(box, boxOf(node))),
        ),
      ).toEqual([]);
      expect(count > 1 || side.sites.length === 2).toBe(true);
      if (count === 1) return;
      const fitted = fitHeading({ name: sites[0]!.name, heading, writes }, side.head!, fitIn());
      expect(fitted.heading[0]).toMatch(/majority|minority/i);
      expect(fitted.writes).toMatch(/writ|master|fail/);
    });
  });
});

test('news that arrived just before a partition is not drawn across it', () => {
  const whole = meshOf(TWO_SITES, ['1 kill A'], 4.2);
  const { model, messages } = meshOf(TWO_SITES, ['1 kill A', '4.19 isolate site 2'], 4.2);
  const falseClaims = (shown: typeof messages) =>
    judgeMeshSides(model, shown, (a, b) => areApart(model.sides, a, b)).filter(({ why }) => why);

  expect(falseClaims(whole.messages)).not.toEqual([]);
  expect(falseClaims(messages)).toEqual([]);
});

test('a dropped message ends at the line', () => {
  const { model, messages } = meshOf(TWO_SITES, ['4 isolate site 2'], 5);
  const arranged = arrangeMesh(model, geometryOf(shapeOf(model), LAPTOP), [], fitIn());
  const distances = placeMessages(messages, model, arranged, [], fitIn())
    .messages.filter(({ message }) => message.delivery === 'dropped')
    .map(({ way }) => Math.abs(way.at(-1)!.x - arranged.layout.dividers[0]![0].x));

  expect(distances).not.toEqual([]);
  expect(Math.max(...distances)).toBeLessThan(0.6);
});

test.each([
  ['site 1 to site 2', ['Site 1 ↔ site 2: +200 ms'], 0],
  ['A to B', [], 1],
])('a slow link from %s has the marks %j and %i marked links', (ends, marks, links) => {
  const { model } = meshOf(TWO_SITES, [`4 slow ${ends} by 200 ms`], 4.1);

  expect(model.siteLinks.map(({ says }) => longestOf(fitIn().t, says))).toEqual(marks);
  expect(model.links.filter(({ isImpaired }) => isImpaired)).toHaveLength(links);
});
