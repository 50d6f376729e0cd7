import { useEffect, type ReactNode } from 'react';
import { hasPart, type Shown } from '../../../formats/lessons/stepParts.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { arrangeStaged as arrange } from './arrangeStaged.ts';
import { RunPicture } from './Picture.tsx';
import { ConsoleCard } from './ConsoleCard.tsx';

/** The picture of a lesson step, with only the nodes and parts that the step names. */
export function LessonPicture({ shown }: { readonly shown: Shown | null }): ReactNode {
  useEffect(() => subscribeToSections({ typed: true }), []);
  return <RunPicture staged={{ arrange, Console: ConsoleCard, isRing: hasPart(shown, 'ring') }} />;
}
