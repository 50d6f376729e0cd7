import { Download, Upload } from 'lucide-react';
import { useT } from '../../../i18n/useT.ts';
import { notify } from '../../../store/notices.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './Persistence.module.css';
import { chooseFilesFor, downloadDump, downloadFolder } from '../../../files/nodeFiles.ts';

interface FileButtonsProps {
  readonly node: number;
  readonly name: string;
}

/** Buttons to download and upload the node's files, in the format of a real redis-server. */
export function FileButtons({ node, name }: FileButtonsProps) {
  const t = useT();
  const get = async (download: typeof downloadDump, none: string): Promise<void> => {
    if (!(await download(node, name))) notify('said', 'info', { text: none });
  };
  return (
    <div className={styles.files}>
      <strong>{t('disk.files', { name })}</strong>
      <Button onClick={() => void get(downloadDump, t('disk.noDump', { name }))}>
        <Download size={14} aria-hidden /> {t('disk.getDump')}
      </Button>
      <Button onClick={() => void get(downloadFolder, t('disk.noFolder', { name }))}>
        <Download size={14} aria-hidden /> {t('disk.getFolder')}
      </Button>
      <Button title={t('disk.giveHint')} onClick={() => chooseFilesFor(node)}>
        <Upload size={14} aria-hidden /> {t('disk.give')}
      </Button>
    </div>
  );
}
