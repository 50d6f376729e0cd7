import { bottomOf, boxAround, centreOf, type Box } from '../../../charts/cards/Box.ts';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import type { Router } from '../../../charts/cards/Router.ts';
import { useT } from '../../shared/language/useT.ts';
import type { Card, CardLink } from './CardsModel.ts';
import styles from './Faults.module.css';
import { longestOf } from './Phrase.ts';
import { styleOf } from './styleOf.ts';

const SIZE = 1.6;

interface NoEntrySignsProps {
  readonly layout: CardsLayout;
  readonly router: Router;
  readonly cards: readonly Card[];
  readonly links: readonly CardLink[];
}

/** A sign before each master that rejects writes, on the side from which its clients come. */
export function NoEntrySigns({ layout, router, cards, links }: NoEntrySignsProps) {
  const t = useT();
  return cards.map(({ node, name, refusal }) => {
    const card = layout.cards.find((one) => one.node === node);
    if (refusal === undefined || card === undefined) return null;
    const link = links.find(({ kind, to }) => kind === 'client' && to === node);
    const end = link && router.route(link.from, node)?.at(-1);
    const size = Math.min(SIZE, card.height);
    const away = Math.min(size * 0.85, size / 2 + layout.channel.x / 2);
    // Without a line of its own, the sign would seem to block another master's.
    const centre = end
      ? { x: end.x + (end.x > centreOf(card).x ? away : -away), y: end.y }
      : { x: card.x - size / 4, y: bottomOf(card) - size / 4 };
    return (
      <NoEntrySign
        key={node}
        box={boxAround(centre, size, size)}
        label={`${name}: ${longestOf(t, refusal)}`}
      />
    );
  });
}

export function NoEntrySign({ box, label }: { readonly box: Box; readonly label: string }) {
  return (
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- an img cannot contain paths
    <svg
      className={styles.sign}
      style={styleOf(box)}
      viewBox="-11 -11 22 22"
      role="img"
      aria-label={label}
      data-no-entry
    >
      <title>{label}</title>
      <circle r="10.5" strokeWidth="1.5" />
      <path d="M-5.5 0h11" strokeWidth="3.2" strokeLinecap="round" />
    </svg>
  );
}
