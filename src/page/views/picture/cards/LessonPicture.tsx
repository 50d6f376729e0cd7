import { useEffect, type ReactNode } from 'react';
import { isLargeCluster } from '../../../charts/large/isLargeCluster.ts';
import { rangeWith } from '../../../charts/slots/slotColumns.ts';
import {
  drawingOf,
  hasPart,
  type ShownParts,
} from '../../../../model/formats/lessons/stepParts.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { useOffersAdding } from '../../../store/offersOperations.ts';
import { KeySlotFrame } from '../bar/KeySlotFrame.tsx';
import { AddButtons } from '../build/lazyAddButtons.ts';
import styles from './Picture.module.css';
import { RunPicture } from './Picture.tsx';
import { ConsoleCard } from './ConsoleCard.tsx';
import { useRun, useWorkspace } from '../../../store/session/context.ts';

interface LessonPictureProps {
  readonly shown: ShownParts | null;
  /** The drawing that takes the place of the cards, if the step names one. */
  readonly drawing: ReactNode;
}

/** The picture of a lesson step, with only the nodes and parts that the step names. */
export function LessonPicture({ shown, drawing }: LessonPictureProps): ReactNode {
  const workspace = useWorkspace();
  useEffect(() => subscribeToSections(workspace, { typed: true }), [workspace]);
  const canAdd = useOffersAdding();
  const hasField = hasPart(shown, 'keyslot');
  const ranges = useRun(({ summary }) => (hasField ? summary?.slots?.ranges : undefined));
  const nodes = useRun(({ summary }) => (hasField ? summary?.nodes : undefined));
  const isLarge = useRun(({ summary }) => isLargeCluster(summary?.nodes.length ?? 0));
  const form = isLarge ? null : drawingOf(shown);
  return (
    <div className={styles.lesson}>
      <KeySlotFrame
        isShown={ranges !== undefined}
        ownerOf={(slot) => nodes?.[rangeWith(ranges ?? [], slot)?.owner ?? -1] ?? null}
      >
        {form ? (
          <div className={styles.picture} data-testid="picture" data-form={form}>
            {drawing}
          </div>
        ) : (
          <RunPicture Console={ConsoleCard} />
        )}
      </KeySlotFrame>
      {canAdd && (
        <div className={styles.addRow}>
          <AddButtons kind="row" />
        </div>
      )}
    </div>
  );
}
