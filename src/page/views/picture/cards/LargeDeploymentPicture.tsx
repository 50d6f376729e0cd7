import { useMemo, useRef, type ReactNode } from 'react';
import { ADD_MENU_WIDTH } from '../../../charts/lanes/placeClients.ts';
import { isPhoneRoom, type Room } from '../../../charts/lanes/layoutLanes.ts';
import { AddButtons } from '../build/lazyAddButtons.ts';
import { shapesOf, withoutClients } from './arrangeCards.ts';
import { Bar } from './Bar.tsx';
import { CardSurface, type SurfaceProps } from './CardSurface.tsx';
import { longestOf } from './Phrase.ts';
import styles from './Picture.module.css';
import { findingsOf } from './slotFindings.ts';
import { useArranged } from './useArranged.ts';
import { useFit } from './useFit.ts';
import { useRoom } from './useRoom.ts';
import { useWorkspace } from '../../../store/session/context.ts';

type ShardProps = Omit<SurfaceProps, 'arranged'>;

interface LargeDeploymentPictureProps extends ShardProps {
  readonly room: Room;
  readonly drawing: ReactNode;
  readonly canAdd: boolean;
}

/** The picture of a deployment that is too large to show whole: its dots, and a few shards in detail. */
export function LargeDeploymentPicture(props: LargeDeploymentPictureProps) {
  const { room, drawing, canAdd, ...shard } = props;
  const { isInteractive } = useWorkspace();
  const fit = useFit();
  const { bar, names } = shard.model;
  const width = room.widthPx / room.basePx - 2 - (canAdd ? ADD_MENU_WIDTH + 0.5 : 0);
  const findings =
    bar.kind === 'slots' ? findingsOf(fit.t, bar.segments, (at) => names[at] ?? '') : [];
  const [finding] = [...findings.map(({ text }) => text), longestOf(fit.t, bar.verdict)].filter(
    (text) => fit.measure(text) <= width,
  );
  return (
    <div className={styles.withDrawing} data-phone={isPhoneRoom(room) || undefined}>
      <div className={styles.barRow}>
        <Bar bar={bar} names={names} width={width} canAct={isInteractive}>
          {bar.kind === 'slots' && <p className={styles.finding}>{finding}</p>}
        </Bar>
        {canAdd && (
          <div className={styles.addMenu}>
            <AddButtons kind="menu" />
          </div>
        )}
      </div>
      <div className={styles.drawing}>{drawing}</div>
      <OneShard {...shard} />
    </div>
  );
}

function OneShard({ model: whole, ...rest }: ShardProps) {
  const frame = useRef<HTMLDivElement>(null);
  const model = useMemo(() => withoutClients(whole), [whole]);
  const arranged = useArranged(shapesOf(model, useFit(), { hasBar: false }), useRoom(frame));
  return (
    <div ref={frame} className={styles.shard}>
      {arranged && <CardSurface {...rest} model={model} arranged={arranged} isAside />}
    </div>
  );
}
