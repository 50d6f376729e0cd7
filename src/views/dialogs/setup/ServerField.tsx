import type { TextOrigin } from '../../../twin/texts/originOf.ts';
import { useT, type T } from '../../../i18n/useT.ts';
import {
  SERVER_LABELS,
  SERVER_NAMES,
  type ServerName,
} from '../../../protocol/servers/serverNames.ts';
import styles from './SetupDialog.module.css';
import { listServers } from '../../shared/labels/listServers.ts';

interface ServerFieldProps {
  readonly server: ServerName;
  /** The server that the imported texts come from, if they reveal it. */
  readonly origin: TextOrigin | null;
  readonly onChange: (server: ServerName) => void;
}

export function ServerField({ server, origin, onChange }: ServerFieldProps) {
  const t = useT();
  return (
    <>
      <label className={styles.choice}>
        {t('topbar.server')}
        <select value={server} onChange={({ target }) => onChange(target.value as ServerName)}>
          {SERVER_NAMES.map((name) => (
            <option key={name} value={name}>
              {SERVER_LABELS[name]}
            </option>
          ))}
        </select>
      </label>
      {origin !== null && <output className={styles.taken}>{describeOrigin(t, origin)}</output>}
    </>
  );
}

/** Explains which server an imported text comes from, and which profile simulates it. */
function describeOrigin(t: T, { servers, insteadOf }: TextOrigin): string {
  if (insteadOf !== null)
    return t('setup.originNearest', { given: insteadOf, server: SERVER_LABELS[servers[0]] });
  return t('setup.origin', { servers: listServers(t, servers) });
}
