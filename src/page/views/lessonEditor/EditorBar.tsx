import { Download } from 'lucide-react';
import { editTitle } from '../../../content/lessons/editing/editText.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { saveLessonFile } from '../../files/saveLessonFile.ts';
import { openDialog } from '../../store/layout.ts';
import { isStored } from '../../store/lessonEditor/drafts.ts';
import { closeEditor, useEditor } from '../../store/lessonEditor/editor.ts';
import { edit } from '../../store/lessonEditor/edits.ts';
import { playEdited } from '../../store/lessonEditor/preview.ts';
import { useWorkRevision } from '../../store/work/workStatus.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { useLanguage } from '../shared/labels/useLocalized.ts';
import { useT } from '../shared/language/useT.ts';
import { useWorkspace } from '../../store/session/context.ts';
import styles from './EditorBar.module.css';

/** The lesson's title, and what can be done with the whole lesson. */
export function EditorBar({ lesson }: { readonly lesson: Lesson }) {
  const workspace = useWorkspace();
  const t = useT();
  const language = useLanguage();
  const draft = useEditor((editor) => editor.draft);
  const isWorking = useEditor((editor) => editor.working > 0);
  useWorkRevision();
  return (
    <div className={styles.bar}>
      <span className={styles.making}>{t('lessonEditor.making')}</span>
      <input
        className={styles.title}
        aria-label={t('lessonEditor.title')}
        placeholder={t('lessonEditor.title')}
        value={lesson.title[language]}
        maxLength={200}
        onChange={({ target }) =>
          edit(workspace, (one) => editTitle(one, language, target.value), 'title')
        }
      />
      <small className={styles.saved}>{draft && isStored(draft) && t('lessonEditor.saved')}</small>
      {isWorking && <progress className={styles.progress} aria-label={t('lessonEditor.working')} />}
      <div className={styles.buttons}>
        <IconButton
          label={t('lessonEditor.saveFile')}
          icon={<Download size={16} />}
          onClick={() => saveLessonFile(lesson)}
        />
        <Button onClick={() => void playEdited(workspace, 'preview')}>
          {t('lessonEditor.preview')}
        </Button>
        <Button onClick={() => void playEdited(workspace, 'presentation')}>
          {t('lessonEditor.present')}
        </Button>
        <Button look="strong" onClick={() => openDialog('share')}>
          {t('lessonEditor.share')}
        </Button>
        <Button onClick={() => closeEditor(workspace)}>{t('app.close')}</Button>
      </div>
    </div>
  );
}
