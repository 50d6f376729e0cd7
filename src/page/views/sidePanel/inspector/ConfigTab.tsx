import { Pencil } from 'lucide-react';
import { useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { isSentinel } from '../../../../model/protocol/deployment.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { useConsole } from '../../../store/console/consoleLog.ts';
import { setConfig } from '../../../store/console/setConfig.ts';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { rankSetting } from '../../shared/labels/mainSettings.ts';
import styles from './RowsTab.module.css';
import { Silent } from './Silent.tsx';
import { useInspect } from './useInspect.ts';
import { KeepChange, type ConfigChange } from './KeepChange.tsx';
import { StartupChange } from './StartupChange.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';

interface Edit extends ConfigChange {
  readonly before: string;
}

/**
 * Lists the node's directives. Editing a value in place sends a CONFIG SET, which the console
 * shows. An immutable directive needs a new run instead.
 */
export function ConfigTab({ node }: { readonly node: number }) {
  const session = useSession();
  const t = useT();
  const [filter, setFilter] = useState('');
  const [edited, setEdited] = useState<string | null>(null);
  const [changed, setChanged] = useState<Edit | null>(null);
  const card = useRun((run) => run.summary?.nodes[node]);
  const allows = useAllows();
  const isPaused = useRun(({ transport }) => !transport.playing);
  const isUnanswered = useConsole(({ underWay }) => underWay === 'answer') && isPaused;
  const { answer, error } = useInspect(node, 'config');
  if (error) return <EmptyState>{t('inspector.refused', { text: error.text })}</EmptyState>;
  if (!answer) return null;
  // A Sentinel's directives are read-only here, because it does not support CONFIG SET.
  const isFixed = isSentinel(card);
  const wanted = filter.trim().toLowerCase();
  const all = mainFirst(answer.rows.map((row) => row.map(String)));
  if (all.length === 0) return <Silent node={node} />;
  const rows = all.filter((row) => row.join(' ').toLowerCase().includes(wanted));
  const isImmutable = (name: string): boolean => answer.immutable?.includes(name) === true;
  const change = (name: string, value: string, before: string): void => {
    if (!isImmutable(name)) void setConfig(session, node, name, value);
    setChanged({ node, name, value, before });
  };
  const own = changed?.node === node ? changed : null;
  // The node may have rejected the value, or a restart may have discarded it.
  const isApplied = all.some(([name, value]) => name === own?.name && value !== own?.before);
  return (
    <>
      <div className={styles.filter}>
        <FilterInput value={filter} onChange={setFilter} />
        {own && isImmutable(own.name) && !isApplied && <StartupChange change={own} />}
        {own && !isImmutable(own.name) && (isApplied || isUnanswered) && (
          <KeepChange change={own} onEnd={() => setChanged(null)} />
        )}
      </div>
      {rows.length === 0 && <EmptyState>{t('inspector.noDirective')}</EmptyState>}
      <table className={styles.values}>
        <tbody>
          {rows.map(([name = '', value = '']) => (
            <tr key={name}>
              <th scope="row" className={styles.name}>
                {name}
              </th>
              <td className={styles.value}>
                {isFixed || !offers(allows, `CONFIG SET ${name}`) ? (
                  value || '""'
                ) : edited === name ? (
                  <ValueInput
                    name={name}
                    value={value}
                    onEnter={(next) => change(name, next, value)}
                    onEnd={() => setEdited(null)}
                  />
                ) : (
                  <ValueButton
                    {...{ name, value }}
                    isImmutable={isImmutable(name)}
                    onClick={() => setEdited(name)}
                  />
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

function mainFirst(rows: readonly string[][]): readonly string[][] {
  return rows.toSorted(([a = ''], [b = '']) => rankSetting(a) - rankSetting(b));
}

interface FilterInputProps {
  readonly value: string;
  readonly onChange: (value: string) => void;
}

function FilterInput({ value, onChange }: FilterInputProps) {
  const label = useT()('inspector.filter');
  return (
    <input
      type="search"
      placeholder={label}
      aria-label={label}
      value={value}
      onChange={(event) => onChange(event.target.value)}
    />
  );
}

interface ValueButtonProps {
  readonly name: string;
  readonly value: string;
  readonly isImmutable: boolean;
  readonly onClick: () => void;
}

function ValueButton({ name, value, isImmutable, onClick }: ValueButtonProps) {
  const title = useT()(isImmutable ? 'inspector.editAtStartup' : 'inspector.edit');
  const shown = value === '' ? '""' : value;
  return (
    <button
      type="button"
      className={styles.edit}
      title={title}
      aria-label={`${name}: ${shown}. ${title}`}
      onClick={onClick}
    >
      <span>{shown}</span>
      <Pencil size={12} aria-hidden />
    </button>
  );
}

interface ValueInputProps {
  readonly name: string;
  readonly value: string;
  readonly onEnter: (next: string) => void;
  readonly onEnd: () => void;
}

/** Enter submits the value. Escape or leaving the field cancels. */
function ValueInput({ name, value, onEnter, onEnd }: ValueInputProps) {
  const [text, setText] = useState(value);
  return (
    <input
      className={styles.input}
      aria-label={name}
      // Focus the input field, because it replaces the button that the user just pressed.
      // oxlint-disable-next-line jsx-a11y/no-autofocus
      autoFocus
      autoComplete="off"
      spellCheck={false}
      value={text}
      onFocus={(event) => event.target.select()}
      onChange={(event) => setText(event.target.value)}
      onBlur={onEnd}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== 'Escape') return;
        event.stopPropagation();
        if (event.key === 'Enter' && text !== value) onEnter(text);
        onEnd();
      }}
    />
  );
}
