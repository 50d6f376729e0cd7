import type { ReactNode } from 'react';
import { drawingOf, type ShownParts } from '../../../model/formats/lessons/stepParts.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import { StepBacklog } from '../../views/picture/backlog/StepBacklog.tsx';
import { StepMigration } from '../../views/picture/migration/StepMigration.tsx';
import type { FigureRooms } from './FigurePicture.tsx';

export interface DiagramMoment {
  readonly summary: RunSummary;
  readonly shown: ShownParts | null;
}

const FONTS_PX = { wide: 14, narrow: 12.8 };

interface FigureDiagramProps extends DiagramMoment {
  readonly rooms: FigureRooms;
  readonly size: keyof FigureRooms;
}

/** The backlog or the migration of a figure, which is scaled as a whole. */
export function FigureDiagram({ rooms, size, summary, shown }: FigureDiagramProps): ReactNode {
  const { widthPx, heightPx } = rooms[size];
  const Drawing = drawingOf(shown) === 'backlog' ? StepBacklog : StepMigration;
  return (
    <div className="picture" data-size={size} style={{ aspectRatio: widthPx / heightPx }}>
      <section
        data-form={drawingOf(shown)}
        style={{ fontSize: `${(100 * FONTS_PX[size]) / widthPx}cqw` }}
      >
        <Drawing {...{ summary, shown }} />
      </section>
    </div>
  );
}
