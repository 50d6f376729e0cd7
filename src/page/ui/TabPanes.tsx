import { Tabs } from 'radix-ui';
import { useEffect, useRef, type ReactNode } from 'react';
import { scrollInto } from './scrollInto.ts';
import styles from './TabPanes.module.css';

interface Pane<Name extends string> {
  readonly name: Name;
  readonly label: string;
  readonly render: () => ReactNode;
  /** Set if the pane has its own focusable controls, and therefore needs no tab stop itself. */
  readonly hasControls?: boolean;
}

interface TabPanesProps<Name extends string> {
  readonly label: string;
  readonly value: Name;
  readonly onChange: (name: Name) => void;
  readonly panes: readonly Pane<Name>[];
  readonly size?: 'small' | 'normal';
  /** Extra content to show at the end of the tab row. */
  readonly extra?: ReactNode;
}

/** How many pixels of the next tab stay visible after scrolling. */
const NEXT_TAB_PX = 28;

/** A row of tabs and the active pane. Inactive panes are not rendered. */
export function TabPanes<Name extends string>(props: TabPanesProps<Name>) {
  const { label, value, onChange, panes, size = 'normal', extra } = props;
  const list = useRef<HTMLDivElement>(null);
  // Another part of the page may have selected a tab that is scrolled out of view.
  useEffect(() => {
    const chosen = list.current?.querySelector<HTMLElement>('[data-state="active"]');
    if (list.current && chosen) scrollInto(list.current, chosen, NEXT_TAB_PX);
  }, [value]);
  return (
    <Tabs.Root
      className={styles.root}
      value={value}
      onValueChange={(next) => {
        const pane = panes.find((one) => one.name === next);
        if (pane) onChange(pane.name);
      }}
    >
      <div className={styles.head} data-size={size}>
        <Tabs.List ref={list} className={styles.list} aria-label={label}>
          {panes.map((pane) => (
            <Tabs.Trigger key={pane.name} value={pane.name} className={styles.tab}>
              <span data-name={pane.label}>{pane.label}</span>
            </Tabs.Trigger>
          ))}
        </Tabs.List>
        {extra}
      </div>
      {panes.map((pane) => (
        <Tabs.Content
          key={pane.name}
          value={pane.name}
          className={styles.content}
          data-view={pane.name}
          {...(pane.hasControls ? { tabIndex: -1 } : {})}
        >
          {pane.render()}
        </Tabs.Content>
      ))}
    </Tabs.Root>
  );
}
