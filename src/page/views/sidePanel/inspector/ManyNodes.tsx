import { useMemo, useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { Button } from '../../../ui/Button.tsx';
import { useFirstRows } from '../../shared/controls/useFirstRows.tsx';
import { findLines, LINE_KINDS, nodeLines, type LineKind } from './nodeLines.ts';
import { TextLine } from './TextLine.tsx';
import { useRun } from '../../../store/session/context.ts';
import styles from './TextTab.module.css';

const FIRST_LINES = 20;

interface ManyNodesProps {
  readonly lines: readonly string[];
  readonly title: string;
}

/**
 * Shows the CLUSTER NODES output of a large cluster, with abnormal nodes first. It adds a search
 * box and a count of the lines with each flag.
 */
export function ManyNodes({ lines, title }: ManyNodesProps) {
  const t = useT();
  const cards = useRun((run) => run.summary?.nodes);
  const [typed, setTyped] = useState('');
  const [only, setOnly] = useState<LineKind | null>(null);
  const all = useMemo(
    () => nodeLines(lines, new Map(cards?.map(({ id, name }) => [id, name]))),
    [lines, cards],
  );
  const found = findLines(all, typed).filter(({ kind }) => only === null || kind === only);
  const { shown, more } = useFirstRows(found, FIRST_LINES);
  return (
    <>
      <div className={styles.find}>
        <input
          type="search"
          value={typed}
          aria-label={t('inspector.findLine')}
          placeholder={t('inspector.findLineHint', { count: all.length })}
          onChange={({ target }) => setTyped(target.value)}
        />
        {LINE_KINDS.map((kind) => {
          const count = all.filter((line) => line.kind === kind).length;
          if (kind === 'myself' || (count === 0 && kind !== only)) return null;
          return (
            <Button
              key={kind}
              data-kind={kind}
              aria-pressed={kind === only}
              onClick={() => setOnly(kind === only ? null : kind)}
            >
              {count} {kind === 'fine' ? t('inspector.linesFine') : kind}
            </Button>
          );
        })}
      </div>
      {found.length === 0 && <p className={styles.note}>{t('many.noSuchNode')}</p>}
      <pre className={styles.text} aria-label={title}>
        {shown.map(({ text, name }, at) => (
          <TextLine key={at} line={text} name={name} />
        ))}
      </pre>
      {more}
    </>
  );
}
