import { Download } from 'lucide-react';
import { formatBytes } from '../../../../model/base/formatQuantity.ts';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { chooseFilesFor, downloadDump, downloadFolder } from '../../../files/nodeFiles.ts';
import { useT } from '../../shared/language/useT.ts';
import type { DurabilityView } from '../../../../model/protocol/DurabilityView.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { typeAt } from '../../../store/console/submitConsoleLine.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { Button } from '../../../ui/Button.tsx';
import styles from './Persistence.module.css';
import { isInAofFolder } from './placeWords.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';

interface FilesSectionProps {
  readonly view: DurabilityView;
  readonly name: string;
}

/** Lists a node's files, which are downloaded and uploaded in the format of a real server. */
export function FilesSection({ view: { node, files, process }, name }: FilesSectionProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const allows = useAllows();
  const controls = (
    <>
      {process && offers(allows, 'BGSAVE') && (
        <Button onClick={() => void typeAt(session, node, 'BGSAVE')}>{t('disk.save')}</Button>
      )}
      {offers(allows, 'files.give') && (
        <Button title={t('disk.giveHint')} onClick={() => chooseFilesFor(workspace, node)}>
          {t('disk.give')}
        </Button>
      )}
    </>
  );
  return (
    <BoardSection title={t('disk.files', { name })} controls={controls}>
      {files.length === 0 ? (
        <p className={styles.note}>{t('disk.noFiles', { name })}</p>
      ) : (
        <FileTable files={files} />
      )}
      <div className={styles.downloads}>
        {files.some(isInAofFolder) && (
          <Button look="quiet" onClick={() => void downloadFolder(workspace, node, name)}>
            <Download size={14} aria-hidden /> {t('disk.getFolder')}
          </Button>
        )}
        {!files.every(isInAofFolder) && (
          <Button look="quiet" onClick={() => void downloadDump(workspace, node, name)}>
            <Download size={14} aria-hidden /> {t('disk.getDump')}
          </Button>
        )}
      </div>
    </BoardSection>
  );
}

function FileTable({ files }: Pick<DurabilityView, 'files'>) {
  const t = useT();
  return (
    <table className={styles.files}>
      <thead>
        <tr>
          <th scope="col">{t('disk.columnName')}</th>
          <th scope="col">{t('disk.columnSize')}</th>
          <th scope="col">{t('disk.columnWritten')}</th>
        </tr>
      </thead>
      <tbody>
        {files.map(({ path, bytes, writtenUs }) => (
          <tr key={path}>
            <th scope="row">{path.split('/').at(-1)}</th>
            <td>{formatBytes(bytes)}</td>
            <td>{formatClock(writtenUs, 100_000)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
