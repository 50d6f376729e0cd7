import { useMemo, useState } from 'react';
import { readJsonFile } from '../../../../model/formats/jsonFile.ts';
import { readLesson } from '../../../../model/formats/lessons/readLesson.ts';
import { chooseFiles } from '../../../files/chooseFiles.ts';
import { LESSON_BYTES_MAX } from '../../../files/openJson.ts';
import { setPresenting } from '../../../store/layout.ts';
import { challengeOf, useLesson } from '../../../store/lesson/lesson.ts';
import { playLesson } from '../../../store/lesson/playLesson.ts';
import {
  deleteDraft,
  listDrafts,
  restoreDraft,
  type LessonDraft,
} from '../../../store/lessonEditor/drafts.ts';
import { editedLessonStore } from '../../../store/lessonEditor/editedLesson.ts';
import { loadEditor } from '../../../store/lessonEditor/loadEditor.ts';
import { notifyTooLarge } from '../../../store/notices.ts';
import { useWorkRevision } from '../../../store/work/workStatus.ts';
import { Button } from '../../../ui/Button.tsx';
import { leaveFor } from '../../dialogs/savedRuns/leaveFor.ts';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { useT } from '../../shared/language/useT.ts';
import { Section } from './Sections.tsx';
import type { Workspace } from '../../../store/session/session.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './YourLessons.module.css';

interface DeletedDraft extends LessonDraft {
  readonly title: string;
}

/** The drafts of the lesson editor, and the ways to start one. */
export function YourLessons() {
  const workspace = useWorkspace();
  const t = useT();
  const [deleted, setDeleted] = useState<readonly DeletedDraft[]>([]);
  const isInChallenge = useLesson(challengeOf) !== undefined;
  const last = deleted.at(-1);
  useWorkRevision();
  const onDelete = (draft: DeletedDraft): void => {
    // The editor would store the draft again at its next edit.
    if (editedLessonStore.get(workspace).link.includes(draft.id))
      editedLessonStore.set(workspace, { lesson: null });
    deleteDraft(draft);
    setDeleted([...deleted, draft]);
  };
  return (
    <>
      <Section title={t('lessonEditor.yours')} note={t('lessonEditor.yoursNote')}>
        <Button
          whyNot={isInChallenge ? t('lessonEditor.notInChallenge') : null}
          onClick={() => loadEditor((editor) => editor.makeLesson(workspace))}
        >
          {t('lessonEditor.make')}
        </Button>
        <Button onClick={() => chooseLessonFile(workspace)}>{t('lessonEditor.editFile')}</Button>
      </Section>
      <ul className={styles.drafts}>
        {listDrafts().map((draft) => (
          <DraftRow key={draft.id + draft.text} draft={draft} onDelete={onDelete} />
        ))}
        {last && (
          <li>
            <output>{t('lessonEditor.draftDeleted', { title: last.title })}</output>
            <Button
              // oxlint-disable-next-line jsx-a11y/no-autofocus -- it replaces the button that had the focus
              autoFocus
              onClick={() => {
                restoreDraft(last);
                setDeleted(deleted.slice(0, -1));
              }}
            >
              {t('undo.undo')}
            </Button>
          </li>
        )}
      </ul>
    </>
  );
}

function chooseLessonFile(workspace: Workspace): void {
  chooseFiles('.json,application/json', ([file]) => {
    if (file === undefined) return;
    if (file.size > LESSON_BYTES_MAX)
      return notifyTooLarge('fileLessonTooLarge', file.name, file.size, LESSON_BYTES_MAX);
    loadEditor(async (editor) => editor.editLessonText(workspace, await readJsonFile(file)));
  });
}

interface DraftRowProps {
  readonly draft: LessonDraft;
  readonly onDelete: (draft: DeletedDraft) => void;
}

function DraftRow({ draft, onDelete }: DraftRowProps) {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const read = useMemo(() => readLesson(draft.text), [draft.text]);
  const lesson = typeof read === 'string' ? null : read;
  const title = lesson ? localize(lesson.title) : t('lessonEditor.draftUnreadable');
  const present = async (): Promise<boolean> => {
    editedLessonStore.set(workspace, { lesson: null });
    setPresenting(true);
    return lesson !== null && playLesson(workspace, lesson);
  };
  return (
    <li aria-label={title}>
      <span>
        <b>{title}</b>{' '}
        <small>{lesson && t('lessonEditor.draftSteps', { count: lesson.steps.length })}</small>
      </span>
      {lesson && (
        <>
          <Button onClick={() => void leaveFor(workspace, present)}>
            {t('lessonEditor.present')}
          </Button>
          <Button onClick={() => loadEditor((editor) => editor.editDraft(workspace, draft))}>
            {t('lessonEditor.edit')}
          </Button>
        </>
      )}
      <Button look="quiet" onClick={() => onDelete({ ...draft, title })}>
        {t('lessonEditor.delete')}
      </Button>
    </li>
  );
}
