import { Search } from 'lucide-react';
import { useRef, useState } from 'react';
import { useT } from '../language/useT.ts';
import type { NodeSummary } from '../../../../model/protocol/Summary.ts';
import { Button } from '../../../ui/Button.tsx';
import { CommandBox, type CommandRow } from '../../../ui/CommandBox.tsx';
import styles from './NodeSearch.module.css';

export interface NodeSelectProps {
  readonly label: string;
  readonly cards: readonly NodeSummary[];
  /** The selected node, or -1. */
  readonly node: number;
  /** The label of the "no node" option. If absent, a node must be chosen. */
  readonly none?: string;
  readonly hasAddress?: boolean;
  readonly className?: string | undefined;
  readonly onChoose: (node: number) => void;
}

/** A button that shows the selected node and opens a search for another. */
export function NodeSearch(props: NodeSelectProps) {
  const { label, cards, node, none = '', hasAddress, className = '', onChoose } = props;
  const t = useT();
  const [rows, setRows] = useState<readonly CommandRow[] | null>(null);
  const button = useRef<HTMLButtonElement>(null);
  const card = cards.find(({ index }) => index === node);
  const chosen = card === undefined ? none : hasAddress ? withAddress(card) : card.name;
  const rowOf = (name: string, index: number): CommandRow => ({
    name,
    isOneOfMany: true,
    run: () => onChoose(index),
  });
  const open = (): void => {
    const nodes = cards.map((one) => rowOf(withAddress(one), one.index));
    setRows(none === '' ? nodes : [rowOf(none, -1), ...nodes]);
  };
  const close = (): void => {
    setRows(null);
    // Restore the focus later, because the dialog traps it until the dialog is removed.
    setTimeout(() => button.current?.focus());
  };
  return (
    <>
      <Button
        ref={button}
        className={`${styles.search} ${className}`}
        aria-haspopup="dialog"
        aria-label={`${label}: ${chosen}`}
        onClick={open}
      >
        <span>{chosen}</span>
        <Search size={13} aria-hidden />
      </Button>
      <CommandBox
        open={rows !== null}
        onClose={close}
        label={label}
        placeholder={t('many.nameOrAddress')}
        emptyText={t('many.noSuchNode')}
        moreText={(count) => t('many.typeOn', { count })}
        rows={rows ?? []}
      />
    </>
  );
}

function withAddress({ name, ip, port }: NodeSummary): string {
  return `${name} ${ip}:${port}`;
}
