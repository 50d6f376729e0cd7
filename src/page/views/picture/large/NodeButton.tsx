import type { KeyboardEvent } from 'react';
import type { NodePoint } from '../../../charts/hitTest.ts';
import { useT } from '../../shared/language/useT.ts';
import { useFactsOf } from '../../../store/nodeFacts.ts';
import { sentinelStateOf } from '../../../store/headline/sentinelState.ts';
import { selectNode, useSelection } from '../../../store/selection.ts';
import { describeNode } from '../describeNode.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './NodeButtons.module.css';

interface NodeButtonProps {
  readonly place: NodePoint;
  readonly radius: number;
  readonly isCurrent: boolean;
  /** Additional text that screen readers announce after the node's description. */
  readonly note?: string;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

export function NodeButton({ place, radius, isCurrent, note, onKeyDown }: NodeButtonProps) {
  const session = useSession();
  const t = useT();
  const { index, x, y } = place;
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const facts = useFactsOf(index);
  // Re-render when a Sentinel's view of its master changes, because the node's description includes
  // that view.
  useRun((run) => sentinelStateOf(run, index)?.verdict);
  const isSelected = useSelection((selection) => selection.group.includes(index));
  const reach = radius + 4;
  return (
    <li>
      <button
        type="button"
        data-node={index}
        className={styles.node}
        style={{ left: x - reach, top: y - reach, width: reach * 2, height: reach * 2 }}
        tabIndex={isCurrent ? 0 : -1}
        aria-pressed={isSelected}
        onKeyDown={onKeyDown}
        onFocus={(event) => {
          if (event.currentTarget.matches(':focus-visible')) selectNode(session, index);
        }}
        onClick={(event) => event.detail === 0 && selectNode(session, index)}
      >
        <span className="visually-hidden">
          {describeNode(session, t, index, facts, cards)}
          {note && `, ${note}`}
        </span>
      </button>
    </li>
  );
}
