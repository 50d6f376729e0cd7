import type { ReactNode } from 'react';
import styles from '../../views/picture/mesh/Mesh.module.css';
import { MeshDrawing, type MeshDrawingProps } from '../../views/picture/mesh/MeshDrawing.tsx';
import type { FigureRooms } from './FigurePicture.tsx';

export type MeshMoment = Pick<MeshDrawingProps, 'model' | 'messages'>;

/** The font sizes of the names and the labels, at which the mesh fills a figure without magnification. */
const FONTS = { wide: { basePx: 15, leastPx: 14 }, narrow: { basePx: 13.5, leastPx: 12.5 } };

interface FigureMeshProps extends MeshMoment {
  readonly rooms: FigureRooms;
  readonly size: keyof FigureRooms;
}

/** The mesh of a figure, which is laid out for its room and then scaled as a whole. */
export function FigureMesh({ rooms, size, ...moment }: FigureMeshProps): ReactNode {
  const room = { ...rooms[size], ...FONTS[size] };
  return (
    <div className="picture" data-size={size} style={{ aspectRatio: room.widthPx / room.heightPx }}>
      <div
        className={styles.mesh}
        data-form="mesh"
        style={{ fontSize: `${(100 * room.basePx) / room.widthPx}cqw` }}
      >
        <MeshDrawing {...moment} room={room} />
      </div>
    </div>
  );
}
