import { Check } from 'lucide-react';
import { boxAround, rightOf } from '../../../charts/cards/Box.ts';
import { strikePath } from '../../../charts/cards/pileGeometry.ts';
import type { Point } from '../../../charts/hitTest.ts';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { headOf, lengthOf, pathOf, pointAlong, type Route } from '../../../charts/cards/route.ts';
import type { Router } from '../../../charts/cards/Router.ts';
import { selectLink } from '../../../store/selection.ts';
import styles from './Arrows.module.css';
import type { Card, CardLink } from './CardsModel.ts';
import { placeLabels } from './placeLabels.ts';
import { styleOf } from './styleOf.ts';
import { useFit } from './useFit.ts';
import { joins, routeOf } from './chooseLinks.ts';
import { CONSOLE_END } from '../../../charts/cards/clientEnds.ts';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import { useSession } from '../../../store/session/context.ts';

const HEAD_SIZE = 0.65;
/** A candidate has a ring of this width, which would hide a vote's arrowhead. */
const CANDIDATE_RING = 0.5;
const CROSS_SIZE = 1.4;
const CROSS_DISTANCE = 1.1;
const HEADLESS: readonly CardLink['kind'][] = ['client', 'monitor', 'heartbeat'];
/** An arrow from the clients has the least width, plus its share of the traffic times `SHARE_WIDTH`. */
const LEAST_WIDTH = 0.06;
const SHARE_WIDTH = 0.4;

interface ArrowsProps {
  readonly layout: CardsLayout;
  readonly router: Router;
  readonly links: readonly CardLink[];
  readonly cards: readonly Card[];
  readonly names: readonly string[];
  readonly chosen: readonly [number, number] | null;
  readonly highlighted?: readonly (readonly [number, number])[];
  readonly isInteractive: boolean;
}

interface Routed extends CardLink {
  readonly route: Route;
}

/** The connections between the cards. Those between two nodes can be selected, and then cut. */
export function Arrows({
  layout,
  router,
  links: wanted,
  cards,
  names,
  chosen,
  highlighted = [],
  isInteractive,
}: ArrowsProps) {
  const fit = useFit();
  const links = wanted.flatMap((link) => {
    const route = routeOf(router, link);
    return route === null ? [] : { ...link, route };
  });
  const nameOf = (end: number): string => names[end] ?? '';
  return (
    <>
      <svg
        data-dense={layout.isDense || undefined}
        data-shared-edge={
          layout.clients.some(
            ({ kind, edge }, at, all) =>
              kind === 'instance' && all[at + 1]?.kind === kind && all[at + 1]?.edge === edge,
          ) || undefined
        }
        className={styles.arrows}
        viewBox={`0 0 ${layout.width} ${layout.height}`}
        aria-hidden
      >
        {links.map((link) => (
          <Arrow
            key={`${link.kind} ${link.state} ${link.from} ${link.to}`}
            link={link}
            cross={crossOf(link, layout)}
            isRejected={cards.some(
              ({ node, refusal }) =>
                refusal && node === (link.kind === 'client' ? link.to : link.from),
            )}
            isChosen={chosen !== null && joins(link, chosen)}
            isHighlighted={highlighted.some((ends) => joins(link, ends))}
            title={
              isInteractive && link.from >= 0 && link.to >= 0
                ? `${fit.t('stage.link', { from: nameOf(link.from), to: nameOf(link.to) })}: ${fit.t('stage.linkHint')}`
                : null
            }
          />
        ))}
      </svg>
      {placeLabels(links, layout, router, fit).map(({ link, text, box }) => (
        <p
          key={`${link.from} ${link.to}`}
          className={styles.label}
          style={styleOf(box)}
          data-kind={link.kind}
          data-arrow-label
        >
          {link.kind === 'vote' && <Check size="1em" strokeWidth={3} aria-hidden />}
          {text}
        </p>
      ))}
    </>
  );
}

interface ArrowProps {
  readonly link: Routed;
  readonly cross: Point | null;
  /** Whether the link leads to a master that rejects writes or, unless it is a client's, from one. */
  readonly isRejected: boolean;
  readonly isChosen: boolean;
  readonly isHighlighted: boolean;
  /** Null if the link cannot be selected. */
  readonly title: string | null;
}

function Arrow({ link, cross, isRejected, isChosen, isHighlighted, title }: ArrowProps) {
  const session = useSession();
  const { from, to, kind, state, route, share, syncShare } = link;
  const hasHead = kind === 'peer' ? state !== 'up' : !HEADLESS.includes(kind) && state !== 'broken';
  const path = pathOf(route);
  const extra = state === 'up' ? (share ?? 0) * SHARE_WIDTH : 0;
  return (
    <g
      data-kind={kind}
      style={{
        ...hueOfShard(session, link.shard ?? -1),
        ...(extra > 0 && { strokeWidth: LEAST_WIDTH + extra }),
      }}
      data-rejected={isRejected || undefined}
      data-state={state}
      data-own={from === CONSOLE_END || undefined}
      data-link={title === null ? undefined : `${from} ${to}`}
    >
      {isHighlighted && <path className={styles.highlight} d={path} data-highlighted />}
      {title !== null && (
        <path
          className={styles.target}
          d={path}
          data-chosen={isChosen || undefined}
          onClick={() => selectLink(session, [from, to])}
        >
          <title>{title}</title>
        </path>
      )}
      {syncShare !== undefined && <SyncBar route={route} share={syncShare} />}
      <path d={path} data-arrow={`${kind} ${from} ${to}`} />
      {hasHead && (
        <path
          d={pathOf(headOf(route, HEAD_SIZE + extra / 2, kind === 'vote' ? CANDIDATE_RING : 0))}
        />
      )}
      {cross && (
        <path className={styles.cross} d={strikePath([boxAround(cross, CROSS_SIZE, CROSS_SIZE)])} />
      )}
    </g>
  );
}

/**
 * A cross marks where the network drops a link's packets: before the gap that cuts it, or else in its
 * middle. The link of a stopped node has none.
 */
function crossOf({ route, isCut }: Routed, { gaps }: CardsLayout): Point | null {
  if (!isCut) return null;
  const { x: startX = 0 } = route[0] ?? {};
  for (const [at, to] of route.entries()) {
    const from = route[at - 1] ?? to;
    const gap = gaps.find(({ x }) => (x - from.x) * (x - to.x) < 0);
    if (gap === undefined) continue;
    const x = startX < gap.x ? gap.x - CROSS_DISTANCE : rightOf(gap) + CROSS_DISTANCE;
    return route.length > 2 && from.y !== to.y ? from : { x, y: from.y };
  }
  return pointAlong(route, 0.5);
}

/** A full sync, as a bar that fills along its link. */
export function SyncBar({ route, share }: { readonly route: Route; readonly share: number }) {
  const length = lengthOf(route);
  return (
    <g className={styles.sync} data-sync>
      <path d={pathOf(route)} />
      <path d={pathOf(route)} strokeDasharray={`${share * length} ${length}`} />
    </g>
  );
}
