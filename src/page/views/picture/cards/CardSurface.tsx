import { useState, type ComponentType } from 'react';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { useLayout } from '../../../store/layout.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { AddButtons } from '../build/lazyAddButtons.ts';
import { NextPacket } from '../packets/NextPacket.tsx';
import { PictureMenu, type MenuTarget } from '../PictureMenu.tsx';
import { hasSites, type Arranged } from './arrangeCards.ts';
import { Bands } from './Bands.tsx';
import { Bar } from './Bar.tsx';
import type { CardsModel } from './CardsModel.ts';
import { GestureMarks } from './GestureMarks.tsx';
import { NodeCard } from './NodeCard.tsx';
import styles from './Picture.module.css';
import type { PictureSource } from './PictureSource.ts';
import { styleOf } from './styleOf.ts';
import { menuTargetOf, useGestures } from './useGestures.ts';
import { Clients, type ClientsProps } from './Clients.tsx';
import { instanceAt } from '../../../charts/cards/clientEnds.ts';
import { YouBox } from '../you/YouBox.tsx';
import { placePiles } from './marks/placePiles.ts';
import { useFit } from './useFit.ts';

const Links = lazyComponent(() => import('./Links.tsx').then((part) => part.Links));
const AroundCards = lazyComponent(() => import('./Load.tsx').then((part) => part.AroundCards));

export interface SurfaceProps {
  readonly source: PictureSource;
  readonly model: CardsModel;
  readonly arranged: Arranged;
  /** Set for the cards beside a drawing, which has the keyboard's list of nodes and the gestures. */
  readonly isAside?: boolean;
  /** The card of a learner's commands, which takes the place of the clients. */
  readonly Console?: ComponentType<ClientsProps> | undefined;
}

/** The cards at their places, with the bands behind them and the arrows between them. */
export function CardSurface(props: SurfaceProps) {
  const { source, model, arranged, isAside = false, Console } = props;
  const fit = useFit();
  const { layout, hasPlaceBands } = arranged;
  const { isInteractive } = source;
  const isMain = isInteractive && !isAside;
  const allows = useAllows();
  const motion = useMotion(layout);
  const { gesture, handlers } = useGestures(layout, model.bands);
  const isDrawing = useLayout((state) => state.isDrawingPartition) && isMain;
  const [target, setTarget] = useState<MenuTarget>({ fault: null, link: null });
  const places = new Map(layout.cards.map((place) => [place.node, place]));
  const placed = placePiles(model.piles, layout, fit);
  const captionedOf = (node: number): string =>
    placed.piles
      .filter(({ pile, caption }) => pile.node === node && pile.beside === node && caption)
      .map(({ pile }) => pile.kind)
      .join();
  const surface = (
    <div
      className={styles.surface}
      style={{ fontSize: layout.fontPx, height: Math.floor(layout.height * layout.fontPx) }}
      data-moving={motion.isMoving || undefined}
      data-drawing={isDrawing || undefined}
      onContextMenu={isInteractive ? (event) => setTarget(menuTargetOf(event)) : undefined}
      {...(isMain && !model.staging?.isCloseUp && handlers)}
    >
      <Bands
        layout={layout}
        bands={hasPlaceBands || hasSites(model) ? model.places : model.bands}
        sides={model.bands}
        hasMenus={isMain}
        names={model.names}
        canHeal={isMain && offers(allows, 'link.heal')}
      />
      {layout.bar && (
        <div className={styles.placed} style={styleOf(layout.bar)}>
          <Bar
            bar={model.bar}
            names={model.names}
            width={layout.bar.width}
            canAct={isMain}
            pin={model.keySlot?.slot ?? null}
          />
        </div>
      )}
      <ClientCards {...{ layout, model, Console }} canOpen={isMain} />
      {model.load && <AroundCards load={model.load} layout={layout} />}
      <ul aria-label={fit.t(isMain ? 'cards.list' : 'cards.listPlain')}>
        {model.cards.map((card) => (
          <NodeCard
            key={card.node}
            {...{ card, isInteractive, isMain }}
            captioned={captionedOf(card.node)}
            place={places.get(card.node)}
            machine={hasPlaceBands ? null : (model.placeNames[card.node] ?? null)}
            offset={
              gesture?.kind === 'drag' && gesture.nodes.includes(card.node) ? gesture.offset : null
            }
          />
        ))}
      </ul>
      <Links {...{ source, model, layout, placed, isMain }} motionKey={motion.key} />
      {layout.addMenu && (
        <div className={styles.placed} style={styleOf(layout.addMenu)}>
          <AddButtons kind="menu" />
        </div>
      )}
      {gesture && <GestureMarks gesture={gesture} layout={layout} />}
      {isMain && <NextPacket />}
    </div>
  );
  return isInteractive ? <PictureMenu target={target}>{surface}</PictureMenu> : surface;
}

interface ClientCardsProps extends Pick<SurfaceProps, 'model' | 'Console'> {
  readonly layout: CardsLayout;
  readonly canOpen: boolean;
}

function ClientCards({ layout, Console = Clients, ...common }: ClientCardsProps) {
  return layout.clients.map(({ end, kind, ...box }) => {
    if (kind === 'console') return <Console key={end} box={box} {...common} />;
    const instance = instanceAt(end);
    if (kind !== 'you')
      return <Clients key={end} box={box} {...common} {...(instance >= 0 && { instance })} />;
    return (
      <div key={end} className={styles.placed} style={styleOf(box)}>
        <YouBox
          last={common.model.you?.command ?? null}
          width={box.width}
          canSend={common.canOpen}
        />
      </div>
    );
  });
}

/**
 * Cards glide to their new places if the run has changed, and jump there if the window has.
 * `key` changes whenever a card moves.
 */
function useMotion(layout: CardsLayout): { readonly isMoving: boolean; readonly key: string } {
  const key = JSON.stringify(layout.cards);
  const size = Math.round(layout.width * layout.fontPx);
  const [seen, setSeen] = useState({ key, size, isMoving: false });
  if (seen.key === key) return seen;
  const next = { key, size, isMoving: seen.size === size };
  setSeen(next);
  return next;
}
