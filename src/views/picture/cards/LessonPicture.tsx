import { useEffect, type ReactNode } from 'react';
import { hasPart, type Shown } from '../../../formats/lessons/stepParts.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { useOffersAdding } from '../../../store/offersOperations.ts';
import { AddButtons } from '../build/lazyAddButtons.ts';
import { arrangeStaged as arrange } from './arrangeStaged.ts';
import styles from './Picture.module.css';
import { RunPicture } from './Picture.tsx';
import { ConsoleCard } from './ConsoleCard.tsx';

/** The picture of a lesson step, with only the nodes and parts that the step names. */
export function LessonPicture({ shown }: { readonly shown: Shown | null }): ReactNode {
  useEffect(() => subscribeToSections({ typed: true }), []);
  const canAdd = useOffersAdding();
  return (
    <div className={styles.lesson}>
      <RunPicture staged={{ arrange, Console: ConsoleCard, isRing: hasPart(shown, 'ring') }} />
      {canAdd && (
        <div className={styles.addRow}>
          <AddButtons kind="row" />
        </div>
      )}
    </div>
  );
}
