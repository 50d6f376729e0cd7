import type { ReactNode } from 'react';
import { unreachable } from '../../../../model/base/assert.ts';
import { gapOutline } from '../../../charts/gapOutline.ts';
import { THUMBNAIL_HEIGHT, THUMBNAIL_WIDTH, type ThumbnailShape } from './shapes.ts';
import styles from './Thumbnail.module.css';
import { Bands, Card, Gauge, Lane, Ring, Slots } from './ThumbnailAreas.tsx';
import { Icon, Link, Node, Pile, Sentinel, Tag } from './ThumbnailMarks.tsx';

const GAP_WIDTH = 24;

/** Draws shapes in the order given. Screen readers skip the picture, because its card has the question. */
export function Thumbnail({ shapes }: { readonly shapes: readonly ThumbnailShape[] }) {
  return (
    <svg
      className={styles.thumbnail}
      viewBox={`0 0 ${THUMBNAIL_WIDTH} ${THUMBNAIL_HEIGHT}`}
      aria-hidden
    >
      {shapes.map((shape, at) => (
        <Shape key={at} shape={shape} shapes={shapes} />
      ))}
    </svg>
  );
}

interface ShapeProps {
  readonly shape: ThumbnailShape;
  readonly shapes: readonly ThumbnailShape[];
}

function Shape({ shape, shapes }: ShapeProps): ReactNode {
  switch (shape.kind) {
    case 'lane':
      return <Lane {...shape} />;
    case 'card':
      return <Card {...shape} />;
    case 'node':
      return <Node {...shape} />;
    case 'sentinelNode':
      return <Sentinel {...shape} />;
    case 'link':
      return <Link link={shape} shapes={shapes} />;
    case 'pile':
      return <Pile {...shape} />;
    case 'tag':
      return <Tag {...shape} />;
    case 'icon':
      return <Icon {...shape} />;
    case 'slots':
      return <Slots {...shape} />;
    case 'gauge':
      return <Gauge {...shape} />;
    case 'ring':
      return <Ring {...shape} />;
    case 'bands':
      return <Bands {...shape} />;
    case 'gap': {
      const { x } = shape;
      const outline = gapOutline({ x, y: 0 }, { x, y: THUMBNAIL_HEIGHT }, GAP_WIDTH);
      return <path className={styles.gap} d={outline} />;
    }
    default:
      return unreachable(shape);
  }
}
