import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { headOf, pathOf, pointAlong, type Route } from '../../../charts/cards/route.ts';
import type { Router } from '../../../charts/cards/Router.ts';
import { selectLink, useSelection } from '../../../store/selection.ts';
import styles from './Arrows.module.css';
import type { CardsModel, Link } from './CardsModel.ts';
import { placeLabels } from './placeLabels.ts';
import { styleOf } from './styleOf.ts';
import { useFit } from './useFit.ts';

const HEAD_SIZE = 0.55;
const CROSS_SIZE = 0.35;
/** An arrow from the clients has the least width, plus its share of the traffic times `SHARE_WIDTH`. */
const LEAST_WIDTH = 0.06;
const SHARE_WIDTH = 0.4;

interface ArrowsProps {
  readonly layout: CardsLayout;
  readonly router: Router;
  readonly model: CardsModel;
  readonly isInteractive: boolean;
}

interface Routed extends Link {
  readonly route: Route;
}

/** The connections between the cards. Those between two nodes can be selected, and then cut. */
export function Arrows({ layout, router, model, isInteractive }: ArrowsProps) {
  const fit = useFit();
  const node = useSelection(({ group }) => (isInteractive && group.length === 1 ? group[0] : -1));
  const chosen = useSelection(({ link }) => (isInteractive ? link : null));
  const links = [...peerLinks(model, node ?? -1, chosen), ...model.links].flatMap((link) => {
    const route = router.route(link.from, link.to);
    return route === null ? [] : { ...link, route };
  });
  const nameOf = (end: number): string => model.names[end] ?? '';
  return (
    <>
      <svg className={styles.arrows} viewBox={`0 0 ${layout.width} ${layout.height}`} aria-hidden>
        {links.map((link) => (
          <Arrow
            key={`${link.kind} ${link.state} ${link.from} ${link.to}`}
            link={link}
            isChosen={chosen !== null && joins(link, chosen)}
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
          {text}
        </p>
      ))}
    </>
  );
}

interface ArrowProps {
  readonly link: Routed;
  readonly isChosen: boolean;
  /** Null if the link cannot be selected. */
  readonly title: string | null;
}

function Arrow({ link: { from, to, kind, state, route, share }, isChosen, title }: ArrowProps) {
  const path = pathOf(route);
  const { x, y } = pointAlong(route, kind === 'peer' ? 0.7 : 0.5);
  const cross = `M${x - CROSS_SIZE} ${y - CROSS_SIZE}l${2 * CROSS_SIZE} ${2 * CROSS_SIZE}m0 ${-2 * CROSS_SIZE}l${-2 * CROSS_SIZE} ${2 * CROSS_SIZE}`;
  const extra = state === 'up' ? (share ?? 0) * SHARE_WIDTH : 0;
  return (
    <g
      data-kind={kind}
      style={extra > 0 ? { strokeWidth: LEAST_WIDTH + extra } : undefined}
      data-state={state}
      data-link={title === null ? undefined : `${from} ${to}`}
    >
      {title !== null && (
        <path
          className={styles.target}
          d={path}
          data-chosen={isChosen || undefined}
          onClick={() => selectLink([from, to])}
        >
          <title>{title}</title>
        </path>
      )}
      <path d={path} data-arrow={`${kind} ${from} ${to}`} />
      {(kind !== 'peer' || state !== 'up') && (
        <path d={pathOf(headOf(route, HEAD_SIZE + extra / 2))} />
      )}
      {state === 'broken' && <path className={styles.cross} d={cross} />}
    </g>
  );
}

function joins({ from, to }: Link, ends: readonly number[]): boolean {
  return ends.includes(from) && ends.includes(to);
}

/** The other connections of the selected node, within its side of a partition, and the selected link. */
function peerLinks(
  { bands, cards, links, bar }: CardsModel,
  node: number,
  chosen: readonly [number, number] | null,
): readonly Link[] {
  const isSentinel = (one: number): boolean =>
    cards.some((card) => card.node === one && card.shard < 0);
  const running = cards.flatMap((card) => (card.look === 'stopped' ? [] : card.node));
  const band = bands.find(({ nodes }) => nodes.includes(node) && running.includes(node));
  const side = running.filter((peer) => band?.nodes.includes(peer));
  const peers = side.filter((peer) => bar.kind === 'slots' || isSentinel(peer) || isSentinel(node));
  return [...peers.map((peer) => [node, peer] as const), ...(chosen ? [chosen] : [])]
    .filter((ends) => ends[0] !== ends[1] && !links.some((link) => joins(link, ends)))
    .map(([from, to]) => ({ from, to, kind: 'peer', state: 'up' }));
}
