import { memo, use, useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { hoverNode, selectNode, useSelection } from '../../../store/selection.ts';
import { toPlainText } from './listRows.ts';
import styles from './Log.module.css';
import type { OutputRow } from './LogRow.ts';
import { NodeAddresses, splitAtMentions, type TextPart } from './mentions.ts';
import { useSession } from '../../../store/session/context.ts';

/** INFO replication and CLUSTER INFO are shorter than this, and are never folded. */
const UNFOLDED_LINES_MAX = 24;

interface OutputBlockProps {
  readonly rows: readonly OutputRow[];
  readonly canFold: boolean;
}

/** A command's output. Folding only clips it, so the hidden lines can still be copied. */
export const OutputBlock = memo(function OutputBlock({ rows, canFold }: OutputBlockProps) {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  const lines = canFold ? rows.reduce((sum, { text }) => sum + text.split('\n').length - 1, 0) : 0;
  const isLong = lines > UNFOLDED_LINES_MAX;
  return (
    <>
      {isLong && (
        <button
          type="button"
          className={styles.fold}
          aria-expanded={isOpen}
          data-keeps-focus
          onClick={() => setOpen(!isOpen)}
        >
          {t('workbench.lines', { lines })}
        </button>
      )}
      <div className={isLong && !isOpen ? styles.folded : undefined}>
        {rows.map(({ key, text, tone }) => (
          <Output key={key} text={text} tone={tone} />
        ))}
      </div>
    </>
  );
}, isSameBlock);

function isSameBlock(a: OutputBlockProps, b: OutputBlockProps): boolean {
  return (
    a.canFold === b.canFold &&
    a.rows.length === b.rows.length &&
    a.rows.every(({ text }, at) => text === b.rows[at]?.text)
  );
}

interface OutputProps {
  readonly text: string;
  readonly tone?: string | undefined;
}

export const Output = memo(function Output({ text, tone }: OutputProps) {
  const addresses = use(NodeAddresses);
  const plain = toPlainText(text);
  const namesNodes = splitAtMentions(plain, addresses).some(({ node }) => node !== undefined);
  return (
    <pre data-output data-kind={tone ?? (/^\(error\) .*\n$/.test(plain) ? 'error' : undefined)}>
      {namesNodes
        ? plain
            .split(/^/m)
            .map((line, at) => <Line key={at} parts={splitAtMentions(line, addresses)} />)
        : plain}
    </pre>
  );
});

function Line({ parts }: { readonly parts: readonly TextPart[] }) {
  const session = useSession();
  const isMarked = useSelection(({ group }) => parts.some(({ node = -1 }) => group.includes(node)));
  return (
    <span data-marked={isMarked || undefined}>
      {parts.map(({ text, node }, at) =>
        node === undefined ? (
          text
        ) : (
          <span
            key={at}
            role="presentation"
            data-mention={node}
            onPointerEnter={() => hoverNode(session, node)}
            onPointerLeave={() => hoverNode(session, null)}
            onClick={() => selectNode(session, node)}
          >
            {text}
          </span>
        ),
      )}
    </span>
  );
}
