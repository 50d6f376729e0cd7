/** Compares the look of each lane, and the bars of each running server, with the servers' answers. */
import type {
  Card,
  CardsModel,
  LaneState,
} from '../../../src/page/views/picture/cards/CardsModel.ts';
import type { Deployment } from '../evidence/Deployment.ts';
import { differs, firstOf, unless, type Judgement, type Verdict } from '../Judgement.ts';
import { acceptsWrites } from './siteChecks.ts';

export function judgeLanes(model: CardsModel, now: Deployment): readonly Judgement[] {
  const lanes = model.lanes.flatMap(({ shard, members, states }) =>
    model.bands.map(({ nodes }, side) => ({
      kind: 'cards.lane',
      claim: `shard ${shard} is ${states[side]} on side ${side}`,
      why: judgeState(
        states[side],
        members.flatMap(({ node }) => (nodes.includes(node) ? node : [])),
        now,
      ),
    })),
  );
  return [...lanes, { kind: 'cards.bars', claim: 'one scale', why: judgeBars(model.cards, now) }];
}

function judgeState(
  state: LaneState | undefined,
  members: readonly number[],
  now: Deployment,
): Verdict {
  // A lab's standalone server has no slots, by which the check would recognize a master of a cluster.
  if (now.isCluster && members.some((node) => now.isRunning(node) && !now.myself(node)))
    return null;
  const is = (share: Parameters<typeof acceptsWrites>[0]): Verdict =>
    acceptsWrites(share)({ now, members, params: {} });
  if (state === 'served') return is('all') && is('some');
  return is(state === 'rejecting' ? 'none' : 'no master');
}

/** A node that has no fewer keys than another has no fewer bars, and only an empty node has none. */
function judgeBars(cards: readonly Card[], now: Deployment): Verdict {
  const drawn = cards.flatMap(({ node, look, lines }) => {
    const bars = lines.find((line) => line.kind === 'bars');
    return bars && look !== 'stopped' ? { ...bars, keys: now.keyCount(node) } : [];
  });
  const complete = drawn.filter(({ hollow }) => hollow === 0);
  return firstOf([
    ...drawn.map(({ solid, keys }) => differs(solid === 0, keys === 0, '"it has no keys"')),
    unless(
      complete.every((one) =>
        drawn.every((other) => one.keys < other.keys || one.solid >= other.solid),
      ),
      'a node with more keys has fewer bars',
    ),
  ]);
}
