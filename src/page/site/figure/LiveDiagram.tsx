import { useState, useSyncExternalStore, type ReactNode } from 'react';
import type { ShownParts } from '../../../model/formats/lessons/stepParts.ts';
import { FigureDiagram } from './FigureDiagram.tsx';
import type { FigureRooms } from './FigurePicture.tsx';
import type { FigureRun } from './FigureRun.ts';

interface LiveDiagramProps {
  readonly run: FigureRun;
  readonly shown: ShownParts | null;
  readonly rooms: FigureRooms;
  readonly size: keyof FigureRooms;
}

/** The diagram of a running figure. While the figure starts again, it keeps the last moment. */
export function LiveDiagram({ run, ...others }: LiveDiagramProps): ReactNode {
  const latest = useSyncExternalStore(run.subscribe, () => run.facts?.summary);
  const [summary, keep] = useState(latest);
  if (latest !== undefined && latest !== summary) keep(latest);
  return summary && <FigureDiagram {...others} summary={summary} />;
}
