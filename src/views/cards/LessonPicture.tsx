import { useEffect, type ReactNode } from 'react';
import type { Room } from '../../charts/cards/layoutCards.ts';
import { layoutStaged } from '../../charts/cards/layoutStaged.ts';
import { hasPart, type Shown } from '../../formats/lessons/stepParts.ts';
import { subscribeToSections } from '../../store/link/subscriptions.ts';
import { arrangeAll, type Arranged, type Shapes } from './arrangeCards.ts';
import { RunPicture } from './Picture.tsx';
import { ConsoleCard } from './ConsoleCard.tsx';

/** The picture of a lesson step, with only the nodes and parts that the step names. */
export function LessonPicture({ shown }: { readonly shown: Shown | null }): ReactNode {
  useEffect(() => subscribeToSections({ typed: true }), []);
  return <RunPicture staged={{ arrange, Console: ConsoleCard, isRing: hasPart(shown, 'ring') }} />;
}

function arrange(shapes: Shapes, room: Room): Arranged | null {
  if (shapes.staging === null) return arrangeAll(shapes, room);
  const layout = layoutStaged(shapes.plain, shapes.staging, room);
  return layout && { layout, hasPlaceBands: false };
}
