import { useT } from '../../../i18n/useT.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { typeAt } from '../../../store/console/submitConsoleLine.ts';
import { Button } from '../../../ui/Button.tsx';
import { POLICIES, type Durability } from './depths.ts';
import styles from './Persistence.module.css';
import { ENABLE_AOF } from '../../../protocol/runbookCommands.ts';

/**
 * Buttons that set the appendfsync policy of these servers. The console shows the commands that are
 * sent.
 */
export function Policies({ depths }: { readonly depths: readonly Durability[] }) {
  const t = useT();
  const [master] = depths;
  // Configure the master last, so that the console stays connected to it.
  const sendToAll = async (line: string): Promise<void> => {
    for (const { node } of depths.toReversed()) await typeAt(node, line);
  };
  const directive = master?.hasAof === true ? 'appendfsync' : 'appendonly';
  if (!offers(useAllows(), `CONFIG SET ${directive}`)) return null;
  if (master?.hasAof !== true)
    return (
      <span className={styles.policies}>
        {t('disk.noAof')}
        <Button onClick={() => void sendToAll(ENABLE_AOF.join(' '))}>{t('disk.turnOn')}</Button>
      </span>
    );
  return (
    <fieldset className={styles.policies}>
      <legend>{t('disk.policy')}</legend>
      {POLICIES.map((policy) => (
        <label key={policy} data-on={policy === master.policy || undefined}>
          <input
            type="radio"
            name="appendfsync"
            className="visually-hidden"
            checked={policy === master.policy}
            onChange={() => void sendToAll(`CONFIG SET appendfsync ${policy}`)}
          />
          <code>{policy}</code>
        </label>
      ))}
    </fieldset>
  );
}
