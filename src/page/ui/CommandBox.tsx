import { Command } from 'cmdk';
import { useState, type ClipboardEventHandler } from 'react';
import { bestMatches } from './bestMatches.ts';
import styles from './CommandBox.module.css';
import { Kbd } from './Kbd.tsx';

export interface CommandRow {
  readonly name: string;
  /** A passage that is shown below the name. */
  readonly text?: string;
  /** Further words by which the search finds the command. */
  readonly keywords?: string;
  readonly keys?: string | undefined;
  /** Why the command is disabled. */
  readonly whyNot?: string | null;
  /**
   * Marks a per-node command, of which there may be hundreds. Only the best matches for the query
   * are listed.
   */
  readonly isOneOfMany?: boolean;
  readonly run: () => void;
}

interface CommandBoxProps {
  readonly open: boolean;
  /** @param isChosen whether the user chose a row, rather than dismissing the box */
  readonly onClose: (isChosen: boolean) => void;
  readonly label: string;
  readonly placeholder: string;
  readonly emptyText: string;
  /** Formats the number of matches that are not listed. */
  readonly moreText: (count: number) => string;
  readonly rows: readonly CommandRow[];
  /** Adds other results to the rows whose names match. */
  readonly addResults?: (matches: readonly CommandRow[]) => readonly CommandRow[];
  /** A line below the list. */
  readonly status?: string | undefined;
  readonly onType?: (typed: string) => void;
  readonly onPaste?: ClipboardEventHandler | undefined;
}

const MANY_SHOWN_MAX = 30;

/** A list of commands that is filtered as the user types. */
export function CommandBox({ open, ...choice }: CommandBoxProps) {
  return (
    <Command.Dialog
      open={open}
      onOpenChange={(isOpen) => !isOpen && choice.onClose(false)}
      label={choice.label}
      // cmdk's own filter also matches scattered letters, and ranks those above whole words.
      shouldFilter={false}
      overlayClassName={styles.veil ?? ''}
      contentClassName={styles.box ?? ''}
      aria-describedby={undefined}
    >
      <Choice {...choice} />
    </Command.Dialog>
  );
}

function Choice(props: Omit<CommandBoxProps, 'open'>) {
  const { onClose, label, placeholder, emptyText, moreText, rows, addResults, status } = props;
  const [typed, setTyped] = useState('');
  const few = rows.filter((row) => !row.isOneOfMany);
  const many = rows.filter((row) => row.isOneOfMany);
  const isAsked = few.length === 0 || typed.trim() !== '';
  const { best, more } = bestMatches(isAsked ? many : [], typed, MANY_SHOWN_MAX);
  const matches = bestMatches([...few, ...best], typed, Infinity).best;
  const listed = addResults?.(matches) ?? matches;
  return (
    <>
      <Command.Input
        className={styles.input}
        placeholder={placeholder}
        aria-label={label}
        value={typed}
        maxLength={200}
        onValueChange={(value) => {
          setTyped(value);
          props.onType?.(value);
        }}
        onPaste={props.onPaste}
      />
      <Command.List className={styles.list} label={label} hidden={listed.length === 0}>
        {listed.map((row) => {
          const id = `${row.name} ${row.text ?? rows.indexOf(row)}`;
          return <Item key={id} row={row} value={id} onClose={onClose} />;
        })}
      </Command.List>
      {listed.length === 0 && <p className={styles.empty}>{emptyText}</p>}
      {more > 0 && <p className={styles.more}>{moreText(more)}</p>}
      {status !== undefined && <output className={styles.more}>{status}</output>}
    </>
  );
}

interface ItemProps {
  readonly row: CommandRow;
  readonly value: string;
  readonly onClose: CommandBoxProps['onClose'];
}

function Item({ row, value, onClose }: ItemProps) {
  return (
    <Command.Item
      value={value}
      className={styles.item}
      disabled={Boolean(row.whyNot)}
      onSelect={() => {
        onClose(true);
        row.run();
      }}
    >
      <span className={styles.name}>
        {row.name}
        {row.whyNot && <span className={styles.why}>{row.whyNot}</span>}
        {row.text !== undefined && <span className={styles.text}>{row.text}</span>}
      </span>
      {row.keys !== undefined && <Kbd keys={row.keys} />}
    </Command.Item>
  );
}
