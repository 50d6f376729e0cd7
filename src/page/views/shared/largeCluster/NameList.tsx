import { selectNode, useSelection } from '../../../store/selection.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { useFirstRows } from '../controls/useFirstRows.tsx';
import { useSession } from '../../../store/session/context.ts';
import styles from './Counts.module.css';

const FIRST_NAMES = 12;

interface NameListProps {
  readonly title: string;
  readonly nodes: readonly number[];
  /** Whether to highlight the listed nodes as needing manual action. */
  readonly isBad?: boolean;
  /** Returns a note to show after a node's name. */
  readonly noteOf?: (node: number) => string;
}

/**
 * Lists one kind of abnormal node in a large cluster: the count, and each name as a button that
 * selects the node. Renders nothing if there are none.
 */
export function NameList({ title, nodes, isBad, noteOf }: NameListProps) {
  const session = useSession();
  const nameOf = useNameOf();
  const selected = useSelection((selection) => selection.node);
  const { shown, more } = useFirstRows(nodes, FIRST_NAMES);
  if (nodes.length === 0) return null;
  return (
    <fieldset className={styles.names} data-bad={isBad || undefined}>
      <legend>
        {title} <span>{nodes.length}</span>
      </legend>
      {shown.map((node) => (
        <button
          key={node}
          type="button"
          className={styles.name}
          aria-pressed={node === selected}
          onClick={() => selectNode(session, node)}
        >
          {nameOf(node)}
          {noteOf !== undefined && <small> {noteOf(node)}</small>}
        </button>
      ))}
      {more}
    </fieldset>
  );
}
