import { useEffect, useState } from 'react';
import { formatBytes } from '../../../charts/formatQuantity.ts';
import { useT } from '../../../i18n/useT.ts';
import { askHost } from '../../../store/link/link.ts';
import { useRun } from '../../../store/run.ts';
import styles from './Persistence.module.css';
import { FileButtons } from './FileButtons.tsx';

interface SavedFile {
  readonly path: string;
  readonly kind: 'rdb' | 'aof' | 'nodesConf';
  readonly bytes: number;
}

interface SavedFilesProps {
  readonly node: number;
  readonly name: string;
}

/** Lists the files that a node that is down would load when it restarts. */
export function SavedFiles({ node, name }: SavedFilesProps) {
  const t = useT();
  const files = useSavedFiles(node);
  const hasData = files?.some(({ kind }) => kind !== 'nodesConf');
  return (
    <section className={styles.disk} aria-label={t('disk.files', { name })}>
      {files !== null && (
        <p className={styles.saying}>
          {t(hasData ? 'disk.downWithData' : 'disk.downWithoutData', { name })}
        </p>
      )}
      <ul className={styles.saved}>
        {files?.map(({ path, kind, bytes }) => (
          <li key={path}>
            <code>{path}</code> <b>{formatBytes(bytes)}</b>
            <small>{t(`disk.file_${kind}`)}</small>
          </li>
        ))}
      </ul>
      <FileButtons node={node} name={name} />
    </section>
  );
}

/**
 * Returns a dead node's files. They cannot change while the node is down, so they are read again
 * only for another run or after a seek.
 */
function useSavedFiles(node: number): readonly SavedFile[] | null {
  const key = useRun(({ generation, transport }) => `${node}/${generation}/${transport.seeking}`);
  const [read, setRead] = useState<{ key: string; files: readonly SavedFile[] } | null>(null);
  useEffect(() => {
    let isStale = false;
    void readSavedFiles(node).then((files) => {
      if (!isStale && files !== null) setRead({ key, files });
    });
    return () => {
      isStale = true;
    };
  }, [node, key]);
  return read?.key === key ? read.files : null;
}

async function readSavedFiles(node: number): Promise<readonly SavedFile[] | null> {
  const [data, nodes] = await Promise.all([
    askHost('inspect.node', { node, topic: 'files' }),
    askHost('inspect.node', { node, topic: 'clusterNodes' }),
  ]);
  if (!data.ok || !nodes.ok) return null;
  const files = data.value.rows.map(([path, content]): SavedFile => {
    const kind = String(path).includes('/') ? 'aof' : 'rdb';
    return { path: String(path), kind, bytes: String(content).length };
  });
  const bytes = nodes.value.text.length;
  return bytes === 0 ? files : [...files, { path: 'nodes.conf', kind: 'nodesConf', bytes }];
}
