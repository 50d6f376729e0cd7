import { useEffect, useMemo, useRef, useState, useSyncExternalStore, type ReactNode } from 'react';
import { isLargeCluster } from '../../../charts/large/isLargeCluster.ts';
import { isRemoved } from '../../../../model/protocol/deployment.ts';
import { failedStartsOf } from '../../../store/lab/labMachines.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { useOffersAdding } from '../../../store/offersOperations.ts';
import { isOutOfService } from '../../../store/run.ts';
import { useSelection } from '../../../store/selection.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { WithSuspects } from './suspects/WithSuspects.tsx';
import { shapesOf } from './arrangeCards.ts';
import { CardsSampler } from './CardsSampler.ts';
import { CardSurface, type SurfaceProps } from './CardSurface.tsx';
import { followShard } from './followShard.ts';
import styles from './Picture.module.css';
import { useArranged } from './useArranged.ts';
import { useFit } from './useFit.ts';
import { useRoom } from './useRoom.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

const LargePicture = lazyComponent(() =>
  import('../large/LargePicture.tsx').then((part) => part.LargePicture),
);
const EmptyLab = lazyComponent(() => import('./EmptyLab.tsx').then((part) => part.EmptyLab));
const FailedStarts = lazyComponent(() =>
  import('./FailedStarts.tsx').then((part) => part.FailedStarts),
);
const LargeDeploymentPicture = lazyComponent(() =>
  import('./LargeDeploymentPicture.tsx').then((part) => part.LargeDeploymentPicture),
);

/** The picture of the open run. It fills its parent. */
export function RunPicture(props: Pick<PictureProps, 'Console'>) {
  const session = useSession();
  const workspace = useWorkspace();
  const visitId = useRun((run) => run.visitId);
  const isLarge = useRun(({ summary }) => isLargeCluster(summary?.nodes.length ?? 0));
  const isEmpty = useRun(({ summary }) => summary?.nodes.every(isRemoved) === true);
  const hasFailedStart = useRun(({ summary }) => Boolean(failedStartsOf(summary)?.length));
  const isHarmless = useRun(isOutOfService);
  const isNodeView = useSelection(({ seenBy }) => seenBy >= 0);
  const canAdd = useOffersAdding() && props.Console === undefined;
  useEffect(() => followShard(session), [session]);
  // The large-cluster view requests these only while it draws them.
  useEffect(
    () => (isLarge ? undefined : subscribeToSections(workspace, { beliefs: true, packets: true })),
    [workspace, isLarge],
  );
  const picture = isEmpty ? (
    <EmptyLab />
  ) : (
    <Picture
      key={visitId}

      drawing={isLarge && <LargePicture />}
      hidesCards={isLarge && isNodeView}
      canAdd={canAdd}
      isHarmless={isHarmless}
      {...props}
    />
  );
  const whole = <WithSuspects>{picture}</WithSuspects>;
  return hasFailedStart ? <FailedStarts>{whole}</FailedStarts> : whole;
}

interface PictureProps {
  /** Shown in place of the cards in a large cluster. */
  readonly drawing?: ReactNode;
  /** Whether to show only the drawing, as for one node's view. The cards always show the actual state. */
  readonly hidesCards?: boolean;
  /** Whether the picture has the buttons that add nodes. */
  readonly canAdd?: boolean;
  /** Whether nothing is red, because a lab is being built or has been shut down. */
  readonly isHarmless?: boolean;
  /** The card of a learner's commands, which only a lesson loads. */
  readonly Console?: SurfaceProps['Console'];
}

/** Shows the nodes as cards or, in a large cluster, as a drawing beside the cards of one shard. */
export function Picture(props: PictureProps) {
  const session = useSession();
  const { isInteractive } = session.workspace;
  const { drawing, hidesCards = false, canAdd = false, Console } = props;
  const frame = useRef<HTMLDivElement>(null);
  const room = useRoom(frame);
  const sampler = useMemo(() => new CardsSampler(session), [session]);
  const model = useSyncExternalStore(sampler.subscribe, sampler.model);
  const [isShown, setShown] = useState(false);
  const barToggle = isInteractive ? { isShown, toggle: () => setShown(!isShown) } : undefined;
  const selected = useSelection(({ group }) =>
    isInteractive && group.length === 1 ? (group[0] ?? -1) : -1,
  );
  const fit = useFit();
  const isWhole = model !== null && !model.isOneShard && !hidesCards;
  const shapes = isWhole
    ? shapesOf(model, fit, { hasBar: isShown || undefined, canAdd, selected })
    : null;
  const arranged = useArranged(shapes, room);
  const isDrawingOnly = hidesCards || Boolean(model?.staging);
  const isReady = model !== null && room !== null;
  const form = arranged ? 'cards' : 'large';
  return (
    <div
      ref={frame}
      className={styles.picture}
      data-testid="picture"
      data-form={isReady ? form : undefined}
      data-harmless={props.isHarmless || undefined}
      aria-busy={!isReady}
    >
      {isReady && arranged && <CardSurface {...{ model, arranged, Console, barToggle }} />}
      {isReady && !arranged && isDrawingOnly && drawing}
      {isReady && !arranged && !isDrawingOnly && (
        <LargeDeploymentPicture {...{ model, room, drawing, canAdd }} />
      )}
    </div>
  );
}
