import { useT } from '../../shared/language/useT.ts';
import type { Arranged } from './arrangeCards.ts';
import type { CardsModel } from './CardsModel.ts';
import type { PlacedPile } from './marks/placePiles.ts';
import { NodeCard } from './NodeCard.tsx';
import type { Gesture } from './useGestures.ts';

interface NodeCardsProps {
  readonly model: CardsModel;
  readonly arranged: Arranged;
  readonly placed: readonly PlacedPile[];
  readonly gesture: Gesture | null;
  readonly isInteractive: boolean;
  readonly isMain: boolean;
}

/** The list of all nodes. */
export function NodeCards({ model, arranged, placed, gesture, ...common }: NodeCardsProps) {
  const t = useT();
  const { layout, hasPlaceBands } = arranged;
  const places = new Map(layout.cards.map((place) => [place.node, place]));
  const captionedOf = (node: number): string =>
    placed
      .filter(({ pile, caption }) => pile.node === node && pile.beside === node && caption)
      .map(({ pile }) => pile.kind)
      .join();
  return (
    <ul aria-label={t(common.isMain ? 'cards.list' : 'cards.listPlain')}>
      {model.cards.map((card) => {
        const place = places.get(card.node);
        const isDragged = gesture?.kind === 'drag' && gesture.nodes.includes(card.node);
        return (
          <NodeCard
            key={card.node}
            {...{ ...common, card, place }}
            isStaged={model.staging !== null}
            meter={place?.tags ? model.meters.find(({ node }) => node === card.node) : undefined}
            captioned={captionedOf(card.node)}
            machine={hasPlaceBands ? null : (model.placeNames[card.node] ?? null)}
            offset={isDragged ? gesture.offset : null}
          />
        );
      })}
    </ul>
  );
}
