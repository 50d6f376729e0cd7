import { useState, type ComponentType } from 'react';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { saveLessonFile } from '../../../files/saveLessonFile.ts';
import { assignOwnLesson } from '../../../store/homework/openHomework.ts';
import { Button } from '../../../ui/Button.tsx';
import { onDemandComponent } from '../../../ui/lazy.tsx';
import { useT } from '../../shared/language/useT.ts';
import { LargeQrCode } from '../../shared/qr/LargeQrCode.tsx';
import { LessonSlides, LessonVideo } from '../export/forms.ts';
import { EmbedChoice } from './EmbedChoice.tsx';
import { FormChoice } from './FormChoice.tsx';
import { EmbedCode } from './ForSlides.tsx';
import { LinkField } from './LinkField.tsx';
import { LESSON_RULE } from '../../../store/maskingRules.ts';
import { PasswordChoice } from '../../shared/passwords/PasswordChoice.tsx';
import { usePasswords } from '../../shared/passwords/usePasswords.ts';
import styles from './ShareDialog.module.css';
import { useSharedLesson, type SharedLesson } from './useSharedLesson.ts';
import { HtmlFileForm } from './HtmlFileForm.tsx';
import { LinkLimits } from './LinkLimits.tsx';

const LessonFigure = onDemandComponent(() =>
  import('./figure/LessonFigure.tsx').then((part) => part.LessonFigure),
);

interface FormProps {
  readonly shared: SharedLesson;
  /** The lesson with its real passwords, for the assignment form, which has its own choice. */
  readonly original: Lesson;
  /** Switches to the HTML file. */
  readonly onFile: () => void;
}

/** The forms in which a lesson is shared. A new form needs a row here and the string `as_NAME`. */
const FORMS = {
  link: LessonLink,
  figure: (props) => (
    <EmbedChoice
      figure={<LessonFigure lesson={props.shared.lesson} />}
      onFile={props.onFile}
      playground={<LessonEmbed {...props} />}
    />
  ),
  embed: LessonEmbed,
  file: ({ shared }) => <HtmlFileForm getSubject={() => shared} />,
  video: ({ shared }) => <LessonVideo lesson={shared.lesson} seed={shared.seed} />,
  slides: ({ shared }) => <LessonSlides lesson={shared.lesson} seed={shared.seed} />,
} satisfies Record<string, ComponentType<FormProps>>;

interface ShareLessonProps {
  readonly lesson: Lesson;
  readonly isBuiltIn: boolean;
}

export function ShareLesson({ lesson, isBuiltIn }: ShareLessonProps) {
  const [form, setForm] = useState<keyof typeof FORMS>('link');
  const passwords = usePasswords(isBuiltIn ? null : lesson, LESSON_RULE);
  const chosen = isBuiltIn ? lesson : passwords.shared;
  const shared = useSharedLesson(chosen ?? lesson, isBuiltIn);
  const Form = FORMS[form];
  // A challenge has no steps that play by themselves.
  const { figure: _figure, video: _video, slides: _slides, ...unplayed } = FORMS;
  const { embed: _embed, ...played } = FORMS;
  return (
    <>
      <FormChoice forms={lesson.challenge ? unplayed : played} value={form} onChange={setForm} />
      <PasswordChoice passwords={passwords} />
      {chosen && (
        <Form
          key={passwords.state}
          shared={shared}
          original={lesson}
          onFile={() => setForm('file')}
        />
      )}
    </>
  );
}

function LessonLink({ shared, original, onFile }: FormProps) {
  const t = useT();
  const { lesson, link, title, isBuiltIn } = shared;
  if (shared.isTooLong) return <NoLink shared={shared} onFile={onFile} />;
  const count = lesson.steps.length;
  return (
    <>
      <LinkField
        link={link}
        note={t(link ? 'share.steps' : 'share.waiting', { count, length: link.length })}
      >
        <LargeQrCode address={link} title={title}>
          <Button disabled={link === ''}>{t('lesson.qrShow')}</Button>
        </LargeQrCode>
        {!isBuiltIn && (
          <>
            <Button onClick={() => assignOwnLesson(original, title)}>{t('share.assign')}</Button>
            <Button onClick={() => saveLessonFile(lesson)}>{t('share.save')}</Button>
          </>
        )}
      </LinkField>
      <LinkLimits length={link.length} onFile={onFile} />
    </>
  );
}

function LessonEmbed({ shared, onFile }: FormProps) {
  if (shared.isTooLong) return <NoLink shared={shared} onFile={onFile} />;
  return (
    <>
      <EmbedCode link={shared.link} title={shared.title} panel={null} />
      <LinkLimits onFile={onFile} />
    </>
  );
}

function NoLink({ shared, onFile }: Omit<FormProps, 'original'>) {
  const t = useT();
  return (
    <div className={styles.foot}>
      <span role="alert">{t('share.lessonTooLong')}</span>
      <Button onClick={() => saveLessonFile(shared.lesson)}>{t('share.save')}</Button>
      <Button look="strong" onClick={onFile}>
        {t('share.toFile')}
      </Button>
    </div>
  );
}
