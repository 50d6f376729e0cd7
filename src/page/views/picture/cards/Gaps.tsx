import type { Box } from '../../../charts/cards/Box.ts';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { gapOutline } from '../../../charts/gapOutline.ts';
import { cutsBetween } from '../../../../model/protocol/network/Reachability.ts';
import { giveTogether } from '../../../store/actions.ts';
import { useT } from '../../shared/language/useT.ts';
import type { Band } from './CardsModel.ts';
import styles from './Faults.module.css';
import { styleOf } from './styleOf.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';

interface GapsProps {
  readonly layout: CardsLayout;
  readonly sides: readonly Band[];
  readonly canHeal: boolean;
}

/** The gaps between the sides of a network partition, and the button that heals it. */
export function Gaps({ layout, sides, canHeal }: GapsProps) {
  const session = useSession();
  const t = useT();
  return layout.gaps.map(({ button, ...box }, at) => (
    <div key={at} data-testid="gap">
      <GapShape box={box} label={t('cards.partition')} />
      {button && canHeal && (
        <button
          type="button"
          className={styles.heal}
          style={styleOf(button)}
          aria-label={t('cards.healPartition')}
          title={t('cards.healPartition')}
          data-no-picture
          onClick={() => heal(session, sides)}
        >
          {t('cards.heal')}
        </button>
      )}
    </div>
  ));
}

export function GapShape({ box, label }: { readonly box: Box; readonly label: string }) {
  const { width, height } = box;
  return (
    <svg
      className={styles.gap}
      style={styleOf(box)}
      viewBox={`0 0 ${width} ${height}`}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- an img cannot contain paths
      role="img"
      aria-label={label}
    >
      <path d={gapOutline({ x: width / 2, y: 0 }, { x: width / 2, y: height }, width)} />
    </svg>
  );
}

function heal(session: RunSession, sides: readonly Band[]): void {
  const { summary } = session.state;
  if (summary === null) return;
  const faults = cutsBetween(
    summary.reachability,
    sides.map(({ nodes }) => nodes),
  );
  void giveTogether(
    session,
    faults.map((fault) => ({ type: 'link.heal', fault })),
  );
}
