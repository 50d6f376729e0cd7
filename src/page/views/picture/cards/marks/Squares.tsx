import type { Box } from '../../../../charts/cards/Box.ts';
import {
  hatchPath,
  outlinePath,
  strikePath,
  tilesOf,
} from '../../../../charts/cards/pileGeometry.ts';
import type { PileModel } from './MarkModels.ts';
import styles from './Marks.module.css';

export type SquareKind = PileModel['kind'] | 'sent' | 'followed' | 'followedLost';

interface SquaresProps {
  readonly kind: SquareKind;
  readonly boxes: readonly Box[];
  readonly pitch: number;
}

/** Writes of one kind, as a single path. */
export function Squares({ kind, boxes, pitch }: SquaresProps) {
  const tiles = boxes.flatMap((box) => tilesOf(box, pitch));
  const inside =
    kind === 'lost' || kind === 'followedLost'
      ? strikePath(tiles)
      : kind === 'atRisk'
        ? hatchPath(tiles)
        : '';
  return (
    <path
      className={styles.squares}
      data-squares={kind}
      strokeWidth={Math.max(0.06, pitch * 0.09)}
      d={outlinePath(tiles, pitch * 0.2) + inside}
    />
  );
}

/** One square at the size of an icon. */
export function SquareIcon({ kind }: { readonly kind: SquareKind }) {
  return (
    <svg className={styles.icon} viewBox="-0.2 -0.2 1.4 1.4" aria-hidden>
      <Squares kind={kind} boxes={[{ x: 0, y: 0, width: 1, height: 1 }]} pitch={1.2} />
    </svg>
  );
}
