import { useId, useState, type ReactNode } from 'react';
import { bidiIsolate } from '../../base/bidiIsolate.ts';
import { NAME_CHARS_MAX, normalizeName } from '../../formats/homework/Assignment.ts';
import { useT } from '../../i18n/useT.ts';
import { isStorageWorking, setStudentName, useStudentName } from '../../store/homework/student.ts';
import { Button } from '../../ui/Button.tsx';
import styles from './HandIn.module.css';

interface StudentNameProps {
  /** Deletes the work of the previous student. Without it, a new name is always a correction. */
  readonly onOtherStudent?: () => void;
  /** The content, which is shown once the name is known. */
  readonly children: ReactNode;
}

/** Asks for the student's name once, and afterwards shows it with a button that changes it. */
export function StudentName({ onOtherStudent, children }: StudentNameProps) {
  const t = useT();
  const name = useStudentName();
  const [isEditing, setEditing] = useState(false);
  if (name === '' || isEditing)
    return (
      <NameForm name={name} onOtherStudent={onOtherStudent} onSaved={() => setEditing(false)} />
    );
  return (
    <>
      <p className={styles.student}>
        <b>{bidiIsolate(name)}</b>
        <Button onClick={() => setEditing(true)}>{t('handIn.changeName')}</Button>
      </p>
      {!isStorageWorking() && (
        <p className={styles.warning} role="alert">
          {t('handIn.noStorage')}
        </p>
      )}
      {children}
    </>
  );
}

interface NameFormProps {
  readonly name: string;
  readonly onOtherStudent: (() => void) | undefined;
  readonly onSaved: () => void;
}

function NameForm({ name, onOtherStudent, onSaved }: NameFormProps) {
  const t = useT();
  const hintId = useId();
  const [typed, setTyped] = useState(name);
  const normal = normalizeName(typed);
  const isOther = onOtherStudent && name !== '' && normal !== '' && normal !== normalizeName(name);
  const save = (): void => {
    if (normal === '') return;
    setStudentName(typed);
    onSaved();
  };
  const startOver = (): void => {
    onOtherStudent?.();
    save();
  };
  return (
    <form
      className={styles.stack}
      onSubmit={(event) => {
        event.preventDefault();
        save();
      }}
    >
      <label className={styles.field}>
        {t('handIn.name')}
        <input
          ref={takeFocus}
          data-autofocus
          dir="auto"
          required
          value={typed}
          maxLength={NAME_CHARS_MAX}
          autoComplete="name"
          aria-describedby={hintId}
          onChange={(event) => setTyped(event.target.value)}
        />
      </label>
      <p id={hintId} className={styles.quiet}>
        {t(isOther ? 'handIn.otherStudentHint' : 'handIn.nameHint')}
      </p>
      <div className={styles.buttons}>
        <Button type="submit" look="strong">
          {t(name === '' ? 'handIn.saveName' : 'handIn.correctName')}
        </Button>
        {isOther && <Button onClick={startOver}>{t('handIn.otherStudent')}</Button>}
      </div>
    </form>
  );
}

/** Focuses an element that replaces the control that the user has just used. */
export function takeFocus(element: HTMLElement | null): void {
  element?.focus();
}
