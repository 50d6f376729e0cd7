import { useMemo, type ReactNode } from 'react';
import type { Room } from '../../charts/lanes/layoutLanes.ts';
import { shapesOf } from '../../views/picture/cards/arrangeCards.ts';
import { CardSurface, type SurfaceProps } from '../../views/picture/cards/CardSurface.tsx';
import { ConsoleCard } from '../../views/picture/cards/ConsoleCard.tsx';
import styles from '../../views/picture/cards/Picture.module.css';
import { useArranged } from '../../views/picture/cards/useArranged.ts';
import { useFit } from '../../views/picture/cards/useFit.ts';

/**
 * The rooms for which a figure's cards are laid out, on a wide screen and on a phone. The picture is
 * then scaled as a whole, so that the still picture and the running one have the same layout.
 */
export type FigureRooms = Readonly<Record<'wide' | 'narrow', Room>>;

interface FigurePictureProps extends Pick<SurfaceProps, 'model'> {
  readonly rooms: FigureRooms;
  readonly size: keyof FigureRooms;
  /** The width on the screen, which the canvas of the moving messages needs. */
  readonly widthPx?: number;
}

export function FigurePicture({ rooms, size, widthPx, ...surface }: FigurePictureProps): ReactNode {
  const room = rooms[size];
  const nominal = useArranged(shapesOf(surface.model, useFit()), room);
  const arranged = useMemo(() => {
    if (nominal === null || widthPx === undefined) return nominal;
    return { ...nominal, layout: { ...nominal.layout, fontPx: widthPx / nominal.layout.width } };
  }, [nominal, widthPx]);
  return (
    <div className="picture" data-size={size} style={{ aspectRatio: room.widthPx / room.heightPx }}>
      {arranged && (
        <div
          className={styles.picture}
          data-form="cards"
          style={{ fontSize: `${100 / arranged.layout.width}cqw` }}
        >
          <CardSurface {...surface} arranged={arranged} Console={ConsoleCard} />
        </div>
      )}
    </div>
  );
}
