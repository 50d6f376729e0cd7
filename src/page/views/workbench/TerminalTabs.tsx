import { Plus, Rows2 } from 'lucide-react';
import { useEffect, useRef, type KeyboardEvent } from 'react';
import { useT } from '../shared/language/useT.ts';
import { openTerminal, showTerminal } from '../../store/terminal/terminalActions.ts';
import { findView, terminalStore, useTerminals } from '../../store/terminal/terminals.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import styles from './Workbench.module.css';
import { useMachineName } from './machines/useMachineName.ts';
import { useSession } from '../../store/session/context.ts';

interface TerminalTabsProps {
  /** The open terminals, the active one first. */
  readonly open: readonly number[];
  readonly shown: readonly number[];
}

/** With more terminals than this, a tab has no room for the name of its machine or program. */
const NAMED_MAX = 3;

export function TerminalTabs({ open, shown }: TerminalTabsProps) {
  const session = useSession();
  const t = useT();
  const isSplit = useTerminals((state) => state.isSplit);
  const isNarrow = useIsNarrow();
  const list = useRef<HTMLDivElement>(null);
  const [active] = open;
  useEffect(() => {
    list.current?.querySelector('[tabindex="0"]')?.scrollIntoView({ block: 'nearest' });
  }, [active]);
  return (
    <>
      {open.length > 1 && (
        <div
          ref={list}
          className={styles.tabs}
          role="tablist"
          aria-label={t('workbench.terminals')}
          aria-multiselectable
        >
          {open
            .toSorted((a, b) => a - b)
            .map((terminal) => (
              <Button
                key={terminal}
                look="quiet"
                role="tab"
                aria-label={t('workbench.terminal', { number: terminal })}
                aria-selected={shown.includes(terminal)}
                tabIndex={terminal === active ? 0 : -1}
                onClick={() => showTerminal(session, terminal)}
                onKeyDown={moveFocus}
              >
                {terminal}
                {!isNarrow && open.length <= NAMED_MAX && (
                  <TabName terminal={terminal} isShown={shown.includes(terminal)} />
                )}
              </Button>
            ))}
        </div>
      )}
      <IconButton
        label={t('workbench.new')}
        icon={<Plus size={16} />}
        onClick={() => openTerminal(session)}
      />
      {open.length > 1 && !isNarrow && (
        <IconButton
          label={t('workbench.split')}
          icon={<Rows2 size={16} />}
          pressed={isSplit}
          onClick={() => terminalStore.set(session, { isSplit: !isSplit })}
        />
      )}
    </>
  );
}

function TabName({ terminal, isShown }: { readonly terminal: number; readonly isShown: boolean }) {
  const session = useSession();
  const program = useTerminals(
    () => /^(?:\S*\/)?([\w.-]{1,16})/.exec(findView(session, terminal)?.command ?? '')?.[1],
  );
  const name =
    useMachineName(useTerminals(() => findView(session, terminal)?.machine ?? 0)) ||
    (!isShown && program);
  return name && <span>{name}</span>;
}

function moveFocus({ key, currentTarget }: KeyboardEvent): void {
  const next = { ArrowLeft: currentTarget.previousSibling, ArrowRight: currentTarget.nextSibling }[
    key
  ];
  if (next instanceof HTMLElement) next.focus();
}
