import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { NAME_CHARS_MAX } from '../../../../model/formats/homework/Assignment.ts';
import {
  carriedCopyOf,
  writeCarryingLink,
  type CarryingAssignment,
} from '../../../../model/formats/homework/carriedLessons.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { readLesson } from '../../../../model/formats/lessons/readLesson.ts';
import type { Answer } from '../../../../model/protocol/messages.ts';
import { linkOnPage } from '../../../../model/formats/runs/link.ts';
import { useT } from '../../shared/language/useT.ts';
import { COURSES, EXERCISES } from '../../../../content/lessons/courses.ts';
import { copyText } from '../../../store/clipboard.ts';
import { showAssignment } from '../../../store/homework/assignment.ts';
import { keepCarried } from '../../../store/homework/carriedLessons.ts';
import '../../../store/homework/keepAssignmentForm.ts';
import { assignmentFormStore } from '../../../store/homework/openHomework.ts';
import { layoutStore } from '../../../store/layout.ts';
import { listDrafts } from '../../../store/lessonEditor/drafts.ts';
import { LESSONS_RULE } from '../../../store/maskingRules.ts';
import { PasswordChoice } from '../../shared/passwords/PasswordChoice.tsx';
import { usePasswords } from '../../shared/passwords/usePasswords.ts';
import { Button } from '../../../ui/Button.tsx';
import { Modal } from '../../../ui/Modal.tsx';
import shared from '../handIn/HandIn.module.css';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import styles from './Homework.module.css';

const close = (): void => assignmentFormStore.setState({ isOpen: false });

/** The lecturer's dialog that selects exercises and gives the link of the assignment. */
export function AssignmentForm() {
  const t = useT();
  const localize = useLocalized();
  const { isOpen, title, chosen, own } = useStore(assignmentFormStore);
  useEffect(() => layoutStore.subscribe(({ dialog }) => dialog !== 'learn' && close()), []);
  const toggle = (name: string): void =>
    assignmentFormStore.setState({
      chosen: chosen.includes(name) ? chosen.filter((one) => one !== name) : [...chosen, name],
    });
  return (
    <Modal
      open={isOpen}
      onClose={close}
      title={t('homework.make')}
      intro={t('homework.makeIntro')}
      closeLabel={t('app.close')}
      width={900}
    >
      <label className={shared.field}>
        {t('homework.titleField')}
        <input
          data-autofocus
          dir="auto"
          value={title}
          maxLength={NAME_CHARS_MAX}
          onChange={(event) => assignmentFormStore.setState({ title: event.target.value })}
        />
      </label>
      <div className={styles.courses}>
        <OwnLessons />
        {COURSES.map((course) => (
          <fieldset key={course.name}>
            <legend>{localize(course.title)}</legend>
            {course.lessons.map((lesson) => (
              <label key={lesson.name} className={shared.option}>
                <input
                  type="checkbox"
                  checked={chosen.includes(lesson.name)}
                  onChange={() => toggle(lesson.name)}
                />
                {localize(lesson.title)}
              </label>
            ))}
          </fieldset>
        ))}
      </div>
      <Link {...{ title, chosen, own }} />
    </Modal>
  );
}

function OwnLessons() {
  const t = useT();
  const localize = useLocalized();
  const own = useStore(assignmentFormStore, (form) => form.own);
  // A lesson stays in the list after it has been deselected.
  const [offered] = useState(() => withDrafts(own));
  const toggle = (lesson: Lesson): void =>
    assignmentFormStore.setState({
      own: offered.filter((one) => own.includes(one) !== (one === lesson)),
    });
  if (offered.length === 0) return null;
  return (
    <fieldset>
      <legend>{t('homework.ownLessons')}</legend>
      {offered.map((lesson, at) => (
        // oxlint-disable-next-line react/no-array-index-key -- drafts may share a name
        <label key={at} className={shared.option}>
          <input type="checkbox" checked={own.includes(lesson)} onChange={() => toggle(lesson)} />
          {localize(lesson.title)}
        </label>
      ))}
    </fieldset>
  );
}

/** Adds the drafts of this browser, except those that are already chosen or cannot be read. */
function withDrafts(chosen: readonly Lesson[]): readonly Lesson[] {
  const names = new Set(chosen.map((lesson) => carriedCopyOf(lesson).name));
  const drafts = listDrafts()
    .map(({ text }) => readLesson(text))
    .filter((lesson) => typeof lesson !== 'string');
  return [...chosen, ...drafts.filter((lesson) => !names.has(carriedCopyOf(lesson).name))];
}

/** Also stores the carried lessons, with which the class table will judge the results. */
function useLink(carrying: CarryingAssignment): Answer<string> | null {
  const [made, setMade] = useState<{ of: CarryingAssignment; link: Answer<string> } | null>(null);
  useEffect(() => {
    let isStale = false;
    void writeCarryingLink(carrying).then((link) => {
      if (isStale) return;
      if (link.ok) for (const lesson of carrying.lessons) keepCarried(lesson);
      setMade({ of: carrying, link });
    });
    return () => {
      isStale = true;
    };
  }, [carrying]);
  return made?.of === carrying ? made.link : null;
}

interface LinkProps {
  readonly title: string;
  readonly chosen: readonly string[];
  readonly own: readonly Lesson[];
}

function Link({ title, chosen, own }: LinkProps) {
  const t = useT();
  const passwords = usePasswords(own, LESSONS_RULE);
  const { shared: carried } = passwords;
  const carrying = useMemo(() => {
    const lessons = (carried ?? []).map(carriedCopyOf);
    const builtIn = EXERCISES.filter(({ name }) => chosen.includes(name));
    const exercises = [...new Set([...lessons, ...builtIn].map(({ name }) => name))];
    return { assignment: { title: title.trim().slice(0, NAME_CHARS_MAX), exercises }, lessons };
  }, [title, chosen, carried]);
  const { assignment } = carrying;
  const written = useLink(carrying);
  const made = carried && written;
  const obstacle =
    carried && assignment.exercises.length === 0 ? 'chooseOne' : made?.ok === false && 'tooLong';
  const whyNot = obstacle ? t(`homework.${obstacle}`) : made === null ? t('share.waiting') : null;
  const link = made?.ok && !obstacle ? linkOnPage(location.href, made.value) : '';
  return (
    <div className={styles.link}>
      <PasswordChoice passwords={passwords} />
      <input
        className={shared.text}
        readOnly
        value={link}
        placeholder={whyNot ?? ''}
        aria-label={t('homework.link')}
        onFocus={(event) => event.target.select()}
      />
      <Button look="strong" whyNot={whyNot} onClick={() => void copyText(link)}>
        {t('runs.copyLink')}
      </Button>
      <Button whyNot={whyNot} onClick={() => void showAssignment(assignment)}>
        {t('homework.preview')}
      </Button>
    </div>
  );
}
