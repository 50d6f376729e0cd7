import { useT } from '../../i18n/useT.ts';
import type { NodeLine } from '../../formats/texts/clusterNodes/NodeLine.ts';
import type { ConfFile } from '../../formats/texts/readRedisConf.ts';
import { hasNames, runOfFile } from '../../formats/texts/sentinelConf/runOfFile.ts';
import { Button } from '../../ui/Button.tsx';
import { ConfVerdict } from './ConfVerdict.tsx';
import styles from './SetupDialog.module.css';
import { setupOf, type SetupForm } from './setupForm.ts';

interface WatchedFileProps {
  readonly form: SetupForm;
  readonly conf: ConfFile;
  readonly onRemove: () => void;
}

/**
 * Shows an imported sentinel.conf: what its Sentinels will monitor in the run, and how each line
 * was treated.
 */
export function SentinelConfSummary({ form, conf, onRemove }: WatchedFileProps) {
  const t = useT();
  const { file } = form;
  const places = new Map(file === null ? [] : runOfFile(setupOf(form), file).places);
  const describeAddress = (address: string): string => {
    const shown = address.replace(' ', ':');
    return t('setup.filePlace', { address: shown, node: places.get(shown) ?? '' });
  };
  return (
    <section className={styles.file} aria-label={t('setup.fileTitle')}>
      <header className={styles.fileHead}>
        <strong>{t('setup.fileTitle')}</strong>
        <Button onClick={onRemove}>{t('setup.replayRemove')}</Button>
      </header>
      {file === null && <p className={styles.wrong}>{t('setup.fileNoMaster')}</p>}
      {file !== null && <p>{t('setup.filePlaces')}</p>}
      {file?.masters.map(({ name, quorum, address, replicas }) => (
        <p key={name}>
          <strong>{name}</strong> (quorum {quorum}):{' '}
          {[address, ...replicas].map(describeAddress).join(', ')}
        </p>
      ))}
      {file !== null && hasNames(file) && <p>{t('setup.fileNames')}</p>}
      <output className={styles.taken}>
        <ConfVerdict conf={conf} />
      </output>
    </section>
  );
}

/** Maximum number of addresses to list, which is enough for users to recognize their cluster. */
const ADDRESSES_SHOWN = 60;

interface OwnClusterProps {
  readonly nodes: readonly NodeLine[];
  readonly onRemove: () => void;
}

/**
 * Shows the cluster that the user imported from CLUSTER NODES output. The simulation starts these
 * nodes with the form's settings.
 */
export function OwnCluster({ nodes, onRemove }: OwnClusterProps) {
  const t = useT();
  const more = nodes.length - ADDRESSES_SHOWN;
  return (
    <section className={styles.file} aria-label={t('setup.nodesTitle')}>
      <header className={styles.fileHead}>
        <strong>{t('setup.nodesTitle')}</strong>
        <Button onClick={onRemove}>{t('setup.replayRemove')}</Button>
      </header>
      <p>
        {nodes
          .slice(0, ADDRESSES_SHOWN)
          .map(({ ip, port }) => `${ip}:${port}`)
          .join(', ')}
        {more > 0 && ` ${t('setup.nodesMore', { more })}`}
      </p>
    </section>
  );
}
