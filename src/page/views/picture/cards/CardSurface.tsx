import { Fragment, useState, type ComponentType } from 'react';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { useLayout } from '../../../store/layout.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { AddButtons } from '../build/lazyAddButtons.ts';
import { NextPacket } from '../packets/NextPacket.tsx';
import { PictureMenu, type MenuTarget } from '../PictureMenu.tsx';
import type { Arranged } from './arrangeCards.ts';
import { Bar } from './Bar.tsx';
import type { CardsModel } from './CardsModel.ts';
import { NodeCards } from './NodeCards.tsx';
import styles from './Picture.module.css';
import { styleOf } from './styleOf.ts';
import { menuTargetOf, useGestures } from './useGestures.ts';
import { Clients, type ClientsProps } from './Clients.tsx';
import { mapOf } from './clientSpans.ts';
import { LaneHeads } from './LaneHeads.tsx';
import { Lanes } from './Lanes.tsx';
import { longestOf } from './Phrase.ts';
import { useT } from '../../shared/language/useT.ts';
import { placeNotes } from './placeNotes.ts';
import { SlotMap, type BarToggle } from './SlotMap.tsx';
import { YouBox } from '../you/YouBox.tsx';
import { placePiles } from './marks/placePiles.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';

const Bands = lazyComponent(() => import('./Bands.tsx').then((part) => part.Bands));
const Gaps = lazyComponent(() => import('./Gaps.tsx').then((part) => part.Gaps));
const GestureMarks = lazyComponent(() =>
  import('./GestureMarks.tsx').then((part) => part.GestureMarks),
);
const Links = lazyComponent(() => import('./Links.tsx').then((part) => part.Links));
const AroundCards = lazyComponent(() => import('./Load.tsx').then((part) => part.AroundCards));

export interface SurfaceProps {
  readonly model: CardsModel;
  readonly arranged: Arranged;
  /** Set for the cards beside a drawing, which has the keyboard's list of nodes and the gestures. */
  readonly isAside?: boolean;
  /** The card of a learner's commands, which takes the place of the clients. */
  readonly Console?: ComponentType<ClientsProps> | undefined;
  readonly barToggle?: BarToggle | undefined;
}

/** The cards at their places, with the lanes behind them and the links between them. */
export function CardSurface(props: SurfaceProps) {
  const session = useSession();
  const { model, arranged, isAside = false, Console, barToggle } = props;
  const t = useT();
  const { layout, hasPlaceBands } = arranged;
  const { isInteractive } = useWorkspace();
  const isMain = isInteractive && !isAside;
  const allows = useAllows();
  const motion = useMotion(layout);
  const { gesture, handlers } = useGestures(layout, model.bands);
  const isDrawing = useLayout((state) => state.isDrawingPartition) && isMain;
  const [target, setTarget] = useState<MenuTarget>({ fault: null, link: null });
  const notes = placeNotes(model, layout);
  const placed = placePiles(model.piles, layout, model.staging !== null, notes.meter?.box);
  const pin = model.keySlot?.slot ?? null;
  const surface = (
    <div
      className={styles.surface}
      style={{
        fontSize: layout.fontPx,
        minWidth: `${layout.width - 0.05}em`,
        height: Math.floor(layout.height * layout.fontPx),
      }}
      data-moving={motion.isMoving || undefined}
      data-drawing={isDrawing || undefined}
      onContextMenu={isInteractive ? (event) => setTarget(menuTargetOf(session, event)) : undefined}
      {...(isMain && handlers)}
    >
      <Bands
        layout={layout}
        bands={hasPlaceBands ? model.places : model.bands}
        sides={model.bands}
        hasMenus={isMain}
        names={model.names}
      />
      <Lanes key={motion.key} layout={layout} model={model} />
      {model.bar.kind === 'slots' && <LaneHeads layout={layout} bar={model.bar} pin={pin} />}
      {!layout.bar && model.staging === null && !isAside && (
        <p className="visually-hidden" data-testid="slot-verdict">
          {longestOf(t, model.bar.verdict)}
        </p>
      )}
      {layout.bar && (
        <div className={styles.placed} style={styleOf(layout.bar)}>
          <Bar
            bar={model.bar}
            names={model.names}
            width={layout.bar.width}
            canAct={isMain}
            pin={pin}
          />
        </div>
      )}
      <ClientCards {...{ layout, model, Console, barToggle }} canOpen={isMain} />
      {model.load && <AroundCards load={model.load} layout={layout} />}
      <NodeCards {...{ model, arranged, placed, gesture, isInteractive, isMain }} />
      <Links {...{ model, layout, placed, notes, isMain }} motionKey={motion.key} />
      <Gaps layout={layout} sides={model.bands} canHeal={isMain && offers(allows, 'link.heal')} />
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

interface ClientCardsProps extends Pick<SurfaceProps, 'model' | 'Console' | 'barToggle'> {
  readonly layout: CardsLayout;
  readonly canOpen: boolean;
}

function ClientCards({ layout, Console = Clients, barToggle, ...common }: ClientCardsProps) {
  const { model, canOpen } = common;
  return layout.clients.map((box) => {
    if (box.kind === 'you')
      return (
        <div key={box.end} className={styles.placed} style={styleOf(box)}>
          <YouBox last={model.you?.command ?? null} width={box.width} canSend={canOpen} />
        </div>
      );
    const Card = box.kind === 'console' ? Console : Clients;
    return (
      <Fragment key={box.end}>
        <Card box={box} {...common} />
        {box.map && (
          <SlotMap
            box={box.map}
            ranges={mapOf(model, box) ?? []}
            names={model.names}
            bar={barToggle}
          />
        )}
      </Fragment>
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
