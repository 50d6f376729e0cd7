import { memo, type ReactNode } from 'react';
import { headOf, pathOf, pointAlong, type Route } from '../../../charts/cards/route.ts';
import { gapOutline } from '../../../charts/gapOutline.ts';
import { SIDE_GAP } from '../../../charts/mesh/divideMesh.ts';
import type { Point } from '../../../charts/hitTest.ts';
import { gapOf, partOf, shareOf } from '../../../charts/mesh/meshRoutes.ts';
import type { ArrangedMesh } from './arrangeMesh.ts';
import styles from './Lines.module.css';
import type { MeshLink } from './MeshModel.ts';

interface MeshLinksProps {
  readonly arranged: ArrangedMesh;
  /** The selected node, or both ends of the selected link. */
  readonly selected: readonly number[];
  readonly highlighted?: readonly (readonly [number, number])[] | undefined;
  readonly onSelect: ((ends: readonly [number, number]) => void) | undefined;
}

/** The links and the gaps of partitions. The keyboard reaches a link through the panel of its node. */
export const MeshLinks = memo(function MeshLinks(props: MeshLinksProps) {
  const { arranged, selected, highlighted = [], onSelect } = props;
  const { layout, links, routes, placeOf } = arranged;
  return (
    <svg className={styles.lines} viewBox={`0 0 ${layout.width} ${layout.height}`} aria-hidden>
      {links.map((link, at) => {
        const ends = [link.ends[0].node, link.ends[1].node] as const;
        const isOwn = selected.every((node) => ends.includes(node));
        const emphasis = selected.length === 0 ? undefined : isOwn ? 'selected' : 'dimmed';
        return (
          <g
            key={ends.join()}
            className={styles.link}
            data-link={ends.join()}
            data-emphasis={emphasis}
            data-state={stateOf(link)}
            data-far={
              layout.rings[placeOf(ends[0])] !== layout.rings[placeOf(ends[1])] || undefined
            }
          >
            {highlighted.some((pair) => pair.every((node) => ends.includes(node))) && (
              <path className={styles.highlight} d={pathOf(routes[at] as Route)} data-highlighted />
            )}
            <Link link={link} route={routes[at] as Route} />
            {onSelect && (
              <path
                className={styles.target}
                d={pathOf(routes[at] as Route)}
                onClick={() => onSelect(ends)}
              />
            )}
          </g>
        );
      })}
      {layout.dividers.map(([from, to], at) => (
        <path key={at} className={styles.divider} d={dividerOutline(from, to)} data-divider />
      ))}
    </svg>
  );
});

/** With its teeth, the gap takes nine tenths of the room between two sides. */
function dividerOutline(from: Point, to: Point): string {
  return gapOutline(from, to, 0.7 * (from.x === to.x ? SIDE_GAP.width : SIDE_GAP.height));
}

function stateOf({ ends, isMonitoring, isImpaired }: MeshLink): string {
  if (!ends.some(({ knows }) => knows)) return 'unknown';
  if (ends.some(({ waits }) => waits)) return 'overdue';
  return isImpaired ? 'impaired' : isMonitoring ? 'monitoring' : 'up';
}

interface LinkProps {
  readonly link: MeshLink;
  readonly route: Route;
}

export const Link = memo(function Link({ link, route }: LinkProps) {
  const [a, b] = link.ends;
  const [gapFrom, gapTo] = gapOf(route);
  const stop = shareOf(route, 1.3, 0.2);
  const [start, end] = [a.hasEnded ? stop : 0, b.hasEnded ? 1 - stop : 1] as const;
  const [isCutA, isCutB] = link.ends.map(({ isCutOff, hasEnded }) => isCutOff && !hasEnded);
  const shares = [
    start,
    ...(isCutA ? [1 - gapTo, 1 - gapFrom] : []),
    ...(isCutB ? [gapFrom, gapTo] : []),
    end,
  ];
  const parts = shares.flatMap((from, at) =>
    at % 2 === 0 ? [partOf(route, from, shares[at + 1] as number)] : [],
  );
  const isOneWay = a.knows !== b.knows && !link.isMonitoring && !a.hasEnded && !b.hasEnded;
  return (
    <>
      <path className={styles.line} d={parts.map(pathOf).join('')} />
      {isOneWay && (
        <path
          className={styles.head}
          data-knows={a.knows ? a.node : b.node}
          d={pathOf(headOf(a.knows ? route : route.toReversed(), 0.8))}
        />
      )}
      {isCutA && <Cross point={pointAlong(route, 1 - gapTo)} kind="cut" node={a.node} />}
      {isCutB && <Cross point={pointAlong(route, gapTo)} kind="cut" node={b.node} />}
      {a.hasEnded && <Cross point={pointAlong(route, start)} kind="refused" node={a.node} />}
      {b.hasEnded && <Cross point={pointAlong(route, end)} kind="refused" node={b.node} />}
    </>
  );
});

interface CrossProps {
  readonly point: Point;
  readonly kind: 'cut' | 'refused' | 'dropped';
  /** The node that receives nothing. */
  readonly node?: number;
}

export function Cross({ point: { x, y }, kind, node }: CrossProps): ReactNode {
  const arm = kind === 'refused' ? 0.3 : 0.38;
  const strokes = [arm, -arm].map((rise) =>
    pathOf([
      { x: x - arm, y: y - rise },
      { x: x + arm, y: y + rise },
    ]),
  );
  return (
    <path className={styles.cross} data-cross={kind} data-before={node} d={strokes.join('')} />
  );
}
