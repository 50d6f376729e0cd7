import { useState } from 'react';
import { Button } from '../../../ui/Button.tsx';
import { useT } from '../../shared/language/useT.ts';
import type { FileSubject } from './htmlFile/planFile.ts';
import styles from './ShareDialog.module.css';

interface HtmlFileFormProps {
  readonly getSubject: () => FileSubject | Promise<FileSubject>;
}

type Saving =
  | { readonly phase: 'idle' | 'working' }
  | { readonly phase: 'saved'; readonly bytes: number }
  | { readonly phase: 'failed'; readonly text: string };

export function HtmlFileForm({ getSubject }: HtmlFileFormProps) {
  const t = useT();
  const [saving, setSaving] = useState<Saving>({ phase: 'idle' });
  if (import.meta.env.DEV) return <p>{t('share.fileNeedsBuild')}</p>;
  const save = async (): Promise<void> => {
    setSaving({ phase: 'working' });
    try {
      const { saveHtmlFile } = await import('./htmlFile/saveHtmlFile.ts');
      setSaving({ phase: 'saved', bytes: await saveHtmlFile(await getSubject(), t) });
    } catch (thrown) {
      setSaving({ phase: 'failed', text: thrown instanceof Error ? thrown.message : '' });
    }
  };
  return (
    <>
      <p>{t('share.fileNote')}</p>
      <div className={styles.foot}>
        <output className={styles.quiet}>
          {saving.phase === 'working' && t('share.fileWorking')}
          {saving.phase === 'saved' &&
            t('share.fileSaved', { size: (saving.bytes / 1e6).toFixed(1) })}
          {saving.phase === 'failed' && t('share.fileFailed', { text: saving.text })}
        </output>
        <Button look="strong" onClick={() => saving.phase !== 'working' && void save()}>
          {t('share.fileSave')}
        </Button>
      </div>
    </>
  );
}
