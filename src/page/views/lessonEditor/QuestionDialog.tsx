import { useEffect, useState } from 'react';
import { revealingStepOf } from '../../../content/lessons/editing/editQuestions.ts';
import type { Outline } from '../../../content/lessons/editing/Outline.ts';
import { predictionBefore } from '../../../content/lessons/predictions.ts';
import type { Prediction } from '../../../model/formats/lessons/Lesson.ts';
import { openEditorDialog, useEditor } from '../../store/lessonEditor/editor.ts';
import { applyEdit, listQuestions, type QuestionOffer } from '../../store/lessonEditor/edits.ts';
import {
  findUnsavedQuestion,
  setUnsavedQuestion,
} from '../../store/lessonEditor/unsavedQuestions.ts';
import { useWorkRevision } from '../../store/work/workStatus.ts';
import { Button } from '../../ui/Button.tsx';
import { Modal } from '../../ui/Modal.tsx';
import { useLocalized } from '../shared/labels/useLocalized.ts';
import { useT } from '../shared/language/useT.ts';
import styles from './Dialogs.module.css';
import { ProblemNote } from './ProblemNote.tsx';
import { EMPTY_TEXT, QuestionForm } from './QuestionForm.tsx';
import { useWorkspace } from '../../store/session/context.ts';

const OWN_QUESTION: Prediction = {
  question: EMPTY_TEXT,
  options: [false, false].map((isTrue) => ({ text: EMPTY_TEXT, isTrue })),
};

/** Offers the questions for a step that has none, and otherwise edits its question. */
export function QuestionDialog({ outline }: { readonly outline: Outline }) {
  const workspace = useWorkspace();
  const t = useT();
  const { lesson, at } = outline;
  const draftId = useEditor(({ draft }) => draft?.id ?? '');
  useWorkRevision();
  const unsaved = findUnsavedQuestion(draftId, outline);
  const [isOwn, setOwn] = useState(false);
  const prediction = lesson.steps[at]?.prediction ?? (isOwn ? OWN_QUESTION : undefined);
  const revealing = lesson.steps[at]?.prediction ? revealingStepOf(lesson.steps, at) : -1;
  const fields =
    unsaved ?? (prediction && { prediction, revealsAfter: Math.max(1, revealing - at) });
  const discard = (): void => {
    setUnsavedQuestion(draftId, outline, null);
    openEditorDialog(workspace, null);
  };
  return (
    <Modal
      open
      onClose={() => openEditorDialog(workspace, null)}
      title={t('lessonEditor.questionTitle', { step: at + 1 })}
      closeLabel={t('app.close')}
    >
      <div className={styles.form}>
        {fields ? (
          <QuestionForm
            outline={outline}
            fields={fields}
            onChange={(changed) => setUnsavedQuestion(draftId, outline, changed)}
            onDiscard={unsaved && discard}
          />
        ) : (
          <Choices outline={outline} onOwn={() => setOwn(true)} />
        )}
        <ProblemNote />
      </div>
    </Modal>
  );
}

function Choices({ outline, onOwn }: { readonly outline: Outline; readonly onOwn: () => void }) {
  const t = useT();
  const { lesson, at } = outline;
  const asked = predictionBefore(lesson, at);
  const revealing = asked < 0 ? -1 : revealingStepOf(lesson.steps, asked);
  if (revealing >= at)
    return <p>{t('lessonEditor.questionOpen', { asked: asked + 1, revealing: revealing + 1 })}</p>;
  const isLast = at === lesson.steps.length - 1;
  return (
    <>
      {lesson.branches && <Offers outline={outline} />}
      <Button disabled={isLast} onClick={onOwn}>
        {t('lessonEditor.own')}
      </Button>
      {isLast && <p className={styles.note}>{t('lessonEditor.needsLaterStep')}</p>}
    </>
  );
}

function Offers({ outline }: { readonly outline: Outline }) {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const [offers, setOffers] = useState<readonly QuestionOffer[] | null>(null);
  useEffect(
    () => void listQuestions(workspace, outline).then(setOffers, () => setOffers([])),
    [workspace, outline],
  );
  return (
    <>
      <h3>{t('lessonEditor.offered')}</h3>
      {!offers?.length && (
        <output className={styles.note}>
          {t(offers === null ? 'lessonEditor.looking' : 'lessonEditor.noneOffered')}
        </output>
      )}
      {offers?.map(({ prediction: { question }, answer, edited }) => (
        <button
          key={question.en}
          type="button"
          className={styles.offer}
          onClick={() => void applyEdit(workspace, () => edited)}
        >
          <b>{localize(question)}</b>{' '}
          <small>
            {answer && t('lessonEditor.answer', { answer: localize(answer.text) })}
            {!edited.ok && ` · ${t('lessonEditor.overlaps')}`}
          </small>
        </button>
      ))}
    </>
  );
}
