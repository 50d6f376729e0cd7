import { Play } from 'lucide-react';
import { useState } from 'react';
import { bidiIsolate } from '../../../../model/base/bidiIsolate.ts';
import {
  normalizeName,
  readAssignmentLink,
  writeAssignmentLink,
  type Assignment,
} from '../../../../model/formats/homework/Assignment.ts';
import { isCarriedName } from '../../../../model/formats/homework/carriedLessons.ts';
import { useT } from '../../shared/language/useT.ts';
import {
  forgetStudent,
  nextAssigned,
  scopeOf,
  workOnAssignment,
  type AssignedExercise,
} from '../../../store/homework/assignment.ts';
import { ownAssignmentLink, setOwnAssignmentLink } from '../../../store/homework/ownAssignment.ts';
import { useStudentName } from '../../../store/homework/student.ts';
import { layoutStore, openDialog, useLayout } from '../../../store/layout.ts';
import { playLesson } from '../../../store/lesson/playLesson.ts';
import { Button } from '../../../ui/Button.tsx';
import { WholePage } from '../../shared/controls/WholePage.tsx';
import shared from '../handIn/HandIn.module.css';
import { OwnResult } from '../handIn/OwnResult.tsx';
import { StudentName, takeFocus } from '../handIn/StudentName.tsx';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { MarkLabel } from '../marks/MarkLabel.tsx';
import { usePausedRun } from '../../shared/runData/usePausedRun.ts';
import styles from './Homework.module.css';
import { LanguageButton } from './LanguageButton.tsx';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { useWorkspace } from '../../../store/session/context.ts';

/** The student's view of an assignment: its exercises, the next one, and the result. */
export function AssignmentPage() {
  const link = useLayout(({ dialog, dialogLink }) => (dialog === 'assignment' ? dialogLink : null));
  const read = readAssignmentLink(link ?? '');
  return link !== null && read.ok ? <OpenPage key={link} assignment={read.value} /> : null;
}

function OpenPage({ assignment }: { readonly assignment: Assignment }) {
  const t = useT();
  usePausedRun();
  const leave = (): void => {
    setOwnAssignmentLink('');
    openDialog(null);
  };
  return (
    <WholePage
      title={t('homework.assignment')}
      onClose={() => openDialog(null)}
      bar={<LanguageButton />}
    >
      <div className={styles.scrolled}>
        <div className={`${shared.stack} ${styles.narrow}`}>
          {assignment.title !== '' && (
            <h3 className={styles.title}>{bidiIsolate(assignment.title)}</h3>
          )}
          <StudentName onOtherStudent={forgetStudent}>
            <Progress assignment={assignment} />
          </StudentName>
          {writeAssignmentLink(assignment) === ownAssignmentLink() && (
            <p>
              <Button look="quiet" onClick={leave}>
                {t('homework.leave')}
              </Button>
            </p>
          )}
        </div>
      </div>
    </WholePage>
  );
}

function Progress({ assignment }: { readonly assignment: Assignment }) {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const name = useStudentName();
  const [isOpening, setOpening] = useState(false);
  const scope = scopeOf(assignment);
  const next = nextAssigned(assignment);
  const missing = assignment.exercises.filter(
    (one) => !scope.exercises.some(({ lesson }) => lesson.name === one),
  );
  const open = async ({ lesson, at, seed }: AssignedExercise): Promise<void> => {
    workOnAssignment(assignment);
    setOpening(true);
    const isShown = await playLesson(workspace, lesson, at, seed);
    setOpening(false);
    if (isShown && layoutStore.getState().dialog === 'assignment') openDialog(null);
  };
  return (
    <>
      {normalizeName(scope.seedName) !== normalizeName(name) && (
        <p>{t('homework.keptSeeds', { name: scope.seedName })}</p>
      )}
      {missing.length > 0 && (
        <p className={shared.warning}>
          {t(missing.some(isCarriedName) ? 'homework.notCarried' : 'homework.missing', {
            names: missing,
          })}
        </p>
      )}
      {next !== null && (
        <Button
          ref={takeFocus}
          look="strong"
          className={styles.next}
          onClick={() => void open(next)}
        >
          <Play size={14} aria-hidden />
          {isOpening
            ? t('lesson.working')
            : t(next.status === 'started' ? 'homework.goOn' : 'homework.start', {
                title: localize(next.lesson.title),
              })}
        </Button>
      )}
      <ol aria-label={t('homework.exercises')}>
        {scope.exercises.map((one) => (
          <ExerciseRow key={one.lesson.name} exercise={one} onOpen={() => void open(one)} />
        ))}
      </ol>
      <p className={shared.quiet}>{t('homework.firstAnswers')}</p>
      <section className={shared.stack} data-testid="hand-in">
        <h3 className={styles.heading}>{t('handIn.title')}</h3>
        <OwnResult scope={scope} takesFocus={next === null} />
      </section>
    </>
  );
}

interface ExerciseRowProps {
  readonly exercise: AssignedExercise;
  readonly onOpen: () => void;
}

function ExerciseRow({ exercise: { lesson, status, hasChanged }, onOpen }: ExerciseRowProps) {
  const t = useT();
  const localize = useLocalized();
  return (
    <li>
      <button type="button" className={styles.exercise} onClick={onOpen}>
        <span>
          <b>{localize(lesson.title)}</b> <small>{t(kindKeyOf(lesson))}</small>
          {status === 'viewed' && <small> {t('homework.howToSolve')}</small>}
          {hasChanged && (
            <small>
              {' '}
              {t(status === 'started' ? 'homework.startsOver' : 'homework.earlierWork')}
            </small>
          )}
        </span>{' '}
        {status === 'notStarted' || status === 'started' ? (
          <span className={styles.status} data-status={status}>
            {t(`homework.${status}`)}
          </span>
        ) : (
          <MarkLabel mark={status} />
        )}
      </button>
    </li>
  );
}

function kindKeyOf({ name, challenge }: Lesson) {
  if (isCarriedName(name)) return 'homework.carried';
  if (challenge === undefined) return 'homework.lesson';
  return challenge.level === 'lab' ? 'challenge.level_lab' : 'homework.challenge';
}
