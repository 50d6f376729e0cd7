import { useT } from '../../i18n/useT.ts';
import { useRun } from '../../store/run.ts';
import { NodeSelect } from '../NodeSelect.tsx';
import { filterMessages, MESSAGE_GROUPS, useMessageFilter } from './messageFilter.ts';
import styles from './Messages.module.css';

const ALL = ['all', ...MESSAGE_GROUPS] as const;
const ANY = -1;

/** The filter controls for message kind and node. */
export function MessageChoice() {
  const t = useT();
  const { group, node } = useMessageFilter();
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  return (
    <header className={styles.choice}>
      <label>
        {t('messages.kind')}
        <select
          value={group}
          onChange={({ target }) =>
            filterMessages({ group: ALL.find((one) => one === target.value) ?? 'all' })
          }
        >
          {ALL.map((one) => (
            <option key={one} value={one}>
              {t(`messages.kind_${one}`)}
            </option>
          ))}
        </select>
      </label>
      <label>
        {t('messages.node')}
        <NodeSelect
          label={t('messages.node')}
          cards={cards}
          node={node ?? ANY}
          none={t('messages.anyNode')}
          onChoose={(chosen) => filterMessages({ node: chosen === ANY ? null : chosen })}
        />
      </label>
      <p className={styles.kept}>{t('messages.kept')}</p>
    </header>
  );
}
