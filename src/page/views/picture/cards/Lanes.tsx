import { memo } from 'react';
import { centreOf, overlaps, rightOf, type Box } from '../../../charts/cards/Box.ts';
import { outletOf, type CardsLayout, type PlacedLane } from '../../../charts/cards/CardsLayout.ts';
import type { Route } from '../../../charts/cards/route.ts';
import {
  bandOutline,
  closedPathOf,
  laneOutline,
  stripesWithin,
  type VerticalSpan,
} from '../../../charts/lanes/laneShapes.ts';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import type { CardsModel, LaneState } from './CardsModel.ts';
import { spansOf } from './clientSpans.ts';
import { useSession } from '../../../store/session/context.ts';
import styles from './Lanes.module.css';

interface LanesProps {
  readonly layout: CardsLayout;
  readonly model: CardsModel;
}

/** The lanes, and the bands that lead to them from the clients. */
export function Lanes({ layout, model }: LanesProps) {
  const spans = layout.hasBlocks
    ? []
    : layout.clients.flatMap((client) =>
        spansOf(client, model).map((span) => ({ ...span, x: outletOf(client) })),
      );
  return (
    <svg className={styles.lanes} viewBox={`0 0 ${layout.width} ${layout.height}`} aria-hidden>
      {layout.lanes.map((lane) => (
        <Lane
          key={lane.shard}
          {...{ layout, lane }}
          states={model.lanes.find(({ shard }) => shard === lane.shard)?.states ?? []}
          bands={JSON.stringify(spans.filter(({ shard }) => shard === lane.shard))}
        />
      ))}
    </svg>
  );
}

interface LaneProps {
  readonly layout: CardsLayout;
  readonly lane: PlacedLane;
  readonly states: readonly LaneState[];
  /** The spans from which its bands start, as text, so that the lane renders only if they change. */
  readonly bands: string;
}

const Lane = memo(function Lane({ layout, lane, states, bands }: LaneProps) {
  const session = useSession();
  const spans = JSON.parse(bands) as readonly (VerticalSpan & { readonly x: number })[];
  const gaps = layout.gaps.filter(({ x }) => x > lane.x && x < rightOf(lane));
  const edges = [lane.x, ...gaps.map((gap) => centreOf(gap).x), rightOf(lane)];
  return edges.slice(1).map((right, side) => {
    const x = edges[side] ?? 0;
    const box: Box = { ...lane, x, width: right - x };
    const left = side === 0 ? spans.filter((span) => span.x < lane.x) : [];
    const fromRight = side === gaps.length ? spans.filter((span) => span.x > lane.x) : [];
    const ends = {
      left: side === 0 && left.length === 0,
      right: side === gaps.length && fromRight.length === 0,
    };
    const isEmpty =
      left.length + fromRight.length === 0 && !layout.cards.some((card) => overlaps(card, box));
    const outlines: readonly Route[] = [
      ...[...left, ...fromRight].map((span) => bandOutline(span.x, span, lane)),
      laneOutline(box, ends),
    ];
    return (
      <g
        key={side}
        style={hueOfShard(session, lane.shard)}
        data-lane={lane.shard}
        data-state={states[side]}
        data-empty={isEmpty || undefined}
      >
        {outlines.map((outline, at) => (
          <path key={at} d={closedPathOf(outline)} />
        ))}
        {states[side] === 'noMaster' && (
          <path className={styles.stripes} d={outlines.map(stripesWithin).join('')} />
        )}
      </g>
    );
  });
});
