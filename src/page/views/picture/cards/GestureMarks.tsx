import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { pathOf } from '../../../charts/cards/route.ts';
import { dropTargetsOf } from '../../../charts/lanes/dropTargets.ts';
import { useT } from '../../shared/language/useT.ts';
import { GapShape } from './Gaps.tsx';
import styles from './Picture.module.css';
import { styleOf } from './styleOf.ts';
import type { Gesture } from './useGestures.ts';

const GAP_WIDTH = 1.2;

interface GestureMarksProps {
  readonly gesture: Gesture;
  readonly layout: CardsLayout;
}

/** The stroke that the user is drawing, or the places where a dragged card can be dropped. */
export function GestureMarks({ gesture, layout }: GestureMarksProps) {
  const t = useT();
  if (gesture.kind !== 'drag')
    return (
      <svg className={styles.stroke} viewBox={`0 0 ${layout.width} ${layout.height}`} aria-hidden>
        <path d={pathOf(gesture.points)} data-kind={gesture.kind} />
      </svg>
    );
  const isClient = gesture.nodes.some((end) => end < 0);
  return dropTargetsOf(layout, isClient).map(({ box, side, edge }, at) => {
    const isTarget = side === gesture.target?.side && edge === gesture.target.edge;
    if (edge === null)
      return isTarget && <div key={at} className={styles.dropBand} style={styleOf(box)} />;
    const x = edge === 'left' ? box.width - GAP_WIDTH / 2 : box.x - GAP_WIDTH / 2;
    return (
      <div key={at}>
        <p className={styles.dropZone} style={styleOf(box)} data-target={isTarget || undefined}>
          {t(isClient ? 'cards.dropInstance' : 'cards.dropNew')}
        </p>
        {!isClient && (
          <GapShape box={{ ...box, x, width: GAP_WIDTH }} label={t('cards.partition')} />
        )}
      </div>
    );
  });
}
