import { useMemo } from 'react';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { Router, type Wiring } from '../../../charts/cards/Router.ts';
import { highlightedLinks, useHighlights } from '../../../store/lesson/highlights.ts';
import { useSelection } from '../../../store/selection.ts';
import { Arrows } from './Arrows.tsx';
import type { CardsModel } from './CardsModel.ts';
import { chooseLinks } from './chooseLinks.ts';
import { Dots } from './Dots.tsx';
import { Piles } from './marks/Piles.tsx';
import { boxesOfPiles, type PlacedPile } from './marks/placePiles.ts';
import { Messages } from './messages/Messages.tsx';
import styles from './Picture.module.css';
import { Notes } from './Notes.tsx';
import { NoEntrySigns } from './NoEntrySigns.tsx';
import type { PlacedNotes } from './placeNotes.ts';
import { outletsOf } from './clientSpans.ts';
import { useWorkspace } from '../../../store/session/context.ts';

interface LinksProps {
  readonly model: CardsModel;
  readonly layout: CardsLayout;
  readonly placed: readonly PlacedPile[];
  readonly notes: PlacedNotes;
  readonly isMain: boolean;
  /** Changes whenever a card moves. The links then wait until it has arrived. */
  readonly motionKey: string;
}

/** Everything between the cards: the arrows, the messages that travel along them, and the piles. */
export function Links(props: LinksProps) {
  const { model, layout, placed, notes, isMain, motionKey } = props;
  const { isInteractive } = useWorkspace();
  const router = useRouter(props);
  const node = useSelection(({ group }) => (isInteractive && group.length === 1 ? group[0] : -1));
  const chosen = useSelection(({ link }) => (isInteractive ? link : null));
  const highlights = useHighlights();
  const highlighted = useMemo(
    () => (isInteractive ? highlightedLinks(highlights, (name) => model.names.indexOf(name)) : []),
    [isInteractive, highlights, model.names],
  );
  const links = useMemo(
    () => chooseLinks(model, layout.isDense, node ?? -1, chosen, highlighted),
    [model, layout.isDense, node, chosen, highlighted],
  );
  return (
    <div key={motionKey} className={styles.links} data-links>
      <Arrows
        {...{ layout, router, links, chosen, highlighted, isInteractive }}
        cards={model.cards}
        names={model.names}
      />
      <NoEntrySigns {...{ layout, router, links }} cards={model.cards} />
      <Piles piles={placed} names={model.names} isInteractive={isInteractive} />
      <Notes {...notes} />
      {!layout.isDense && <Dots {...{ router, links }} fontPx={layout.fontPx} />}
      <Messages {...{ layout, router, links, isMain }} />
    </div>
  );
}

function useRouter({ layout, model, placed, notes }: LinksProps): Router {
  const tags = layout.cards.flatMap(({ node, lane, tags: box }) =>
    box && (lane < 0 || model.meters.some((meter) => meter.node === node)) ? box : [],
  );
  const boxes = [
    ...boxesOfPiles(placed),
    ...tags,
    ...[notes.slot, notes.meter].flatMap((part) => part?.box ?? []),
  ];
  const text = JSON.stringify({
    sources: model.links.flatMap(({ kind, from, to }) =>
      kind === 'replication' ? [[to, from]] : [],
    ),
    outlets: outletsOf(model, layout),
    occupied: boxes,
  } satisfies Wiring);
  return useMemo(() => new Router(layout, JSON.parse(text) as Wiring), [layout, text]);
}
