import { X } from 'lucide-react';
import { useEffect, useState } from 'react';
import { isDecidedByRun } from '../../../content/lessons/editing/editQuestions.ts';
import { editText } from '../../../content/lessons/editing/editText.ts';
import { findAnswer } from '../../../content/lessons/editing/locateOutline.ts';
import type { Outline } from '../../../content/lessons/editing/Outline.ts';
import type { Prediction, PredictionOption } from '../../../model/formats/lessons/Lesson.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import { saveQuestion } from '../../store/lessonEditor/edits.ts';
import type { QuestionFields } from '../../store/lessonEditor/unsavedQuestions.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { useLanguage } from '../shared/labels/useLocalized.ts';
import { useT } from '../shared/language/useT.ts';
import { describeStep } from './describeStep.ts';
import { useSession, useWorkspace } from '../../store/session/context.ts';
import styles from './Dialogs.module.css';

export const EMPTY_TEXT: LocalizedText = { en: '', zh: '' };
const OPTIONS_MAX = 6;

interface QuestionFormProps {
  readonly outline: Outline;
  readonly fields: QuestionFields;
  readonly onChange: (fields: QuestionFields) => void;
  /** Null while the form has no unsaved changes. */
  readonly onDiscard: (() => void) | null;
}

export function QuestionForm({ outline, fields, onChange, onDiscard }: QuestionFormProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const language = useLanguage();
  const { lesson, at } = outline;
  const { prediction } = fields;
  const { question, options } = prediction;
  // The author may have deleted steps since writing the question.
  const revealsAfter = Math.min(fields.revealsAfter, lesson.steps.length - 1 - at);
  const change = (part: Partial<Prediction>): void =>
    onChange({ ...fields, prediction: { ...prediction, ...part } });
  const texts = [question, ...options.map(({ text }) => text)];
  const isComplete = texts.every((text) => text[language].trim() !== '');
  const hasAnswer = options.some(({ isTrue }) => isTrue !== false);
  const whyUnmarked = hasAnswer ? null : t('lessonEditor.markHint');
  return (
    <>
      <label className={styles.field}>
        {t('lessonEditor.question')}
        <input
          // oxlint-disable-next-line jsx-a11y/no-autofocus -- it replaces the button that had the focus
          autoFocus
          data-autofocus
          value={question[language]}
          onChange={({ target }) =>
            change({ question: editText(question, language, target.value) })
          }
        />
      </label>
      <Options {...{ outline, prediction }} onChange={(changed) => change({ options: changed })} />
      <label className={styles.field}>
        {t('lessonEditor.revealedIn')}
        <select
          value={at + revealsAfter}
          onChange={({ target }) =>
            onChange({ prediction, revealsAfter: Number(target.value) - at })
          }
        >
          {[...lesson.steps.keys()].slice(at + 1).map((later) => (
            <option key={later} value={later}>
              {later + 1}. {describeStep(session, outline, later, language, t).heading}
            </option>
          ))}
        </select>
      </label>
      <div className={styles.row}>
        <Button
          look="strong"
          whyNot={isComplete ? whyUnmarked : t('lessonEditor.incomplete')}
          onClick={() => void saveQuestion(workspace, { prediction, revealsAfter })}
        >
          {t('lessonEditor.saveQuestion')}
        </Button>
        {onDiscard && <Button onClick={onDiscard}>{t('lessonEditor.discardQuestion')}</Button>}
        {lesson.steps[at]?.prediction && (
          <Button onClick={() => void saveQuestion(workspace, null)}>
            {t('lessonEditor.removeQuestion')}
          </Button>
        )}
      </div>
    </>
  );
}

interface OptionsProps {
  readonly outline: Outline;
  readonly prediction: Prediction;
  readonly onChange: (options: readonly PredictionOption[]) => void;
}

function Options({ outline, prediction, onChange }: OptionsProps) {
  const t = useT();
  const language = useLanguage();
  const { options } = prediction;
  const isMarked = !isDecidedByRun(prediction);
  const answer = useAnswerOfRun(outline);
  const mark = (right: number): void =>
    onChange(options.map((option, at) => ({ ...option, isTrue: at === right })));
  return (
    <fieldset className={styles.options}>
      <legend>
        {t('lessonEditor.options')}{' '}
        <small>{t(isMarked ? 'lessonEditor.markHint' : 'lessonEditor.runHint')}</small>
      </legend>
      {[...options.entries()].map(([at, option]) => (
        <div key={at} className={styles.row}>
          <input
            type="radio"
            name="right"
            aria-label={t('lessonEditor.isRight', { option: at + 1 })}
            disabled={!isMarked}
            checked={isMarked ? option.isTrue === true : option.isTrue === answer?.isTrue}
            onChange={() => mark(at)}
          />
          <input
            aria-label={t('lessonEditor.option', { option: at + 1 })}
            value={option.text[language]}
            onChange={({ target }) => {
              const text = editText(option.text, language, target.value);
              onChange(options.with(at, { ...option, text }));
            }}
          />
          {isMarked && options.length > 2 && !option.isTrue && (
            <IconButton
              label={t('lessonEditor.removeOption', { option: at + 1 })}
              icon={<X size={16} />}
              onClick={() => onChange(options.toSpliced(at, 1))}
            />
          )}
        </div>
      ))}
      {isMarked && options.length < OPTIONS_MAX && (
        <Button
          look="quiet"
          onClick={() => onChange([...options, { text: EMPTY_TEXT, isTrue: false }])}
        >
          {t('lessonEditor.addOption')}
        </Button>
      )}
    </fieldset>
  );
}

function useAnswerOfRun(outline: Outline): PredictionOption | undefined {
  const session = useSession();
  const [answer, setAnswer] = useState<PredictionOption>();
  useEffect(() => {
    const { prediction } = outline.lesson.steps[outline.at] ?? {};
    if (prediction && isDecidedByRun(prediction))
      void findAnswer(session.ask, outline, outline.at).then(setAnswer);
  }, [session, outline]);
  return answer;
}
