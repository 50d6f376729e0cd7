import { bidiIsolate } from '../../../../model/base/bidiIsolate.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import { countCorrect, countQuestions } from '../../../../content/lessons/homework/classRows.ts';
import type { ClassTable, StudentRow } from '../../../../content/lessons/homework/classTable.ts';
import type { WorkCell } from '../../../../content/lessons/homework/judgeWork.ts';
import { openWork } from '../../../store/homework/classResults.ts';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { MarkLabel } from '../marks/MarkLabel.tsx';
import { verdictOf } from './classWords.ts';
import styles from './Homework.module.css';
import { countHints } from '../../../../model/formats/lessons/Challenge.ts';
import type { Workspace } from '../../../store/session/session.ts';
import { useWorkspace } from '../../../store/session/context.ts';

/** Shows a row for each student and a column for each exercise. A cell opens the student's run. */
export function StudentTable({ table: { columns, rows } }: { readonly table: ClassTable }) {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const solvedBy = (name: string): number =>
    rows.filter(({ cells }) => cells.get(name)?.status === 'solved').length;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll
    <section className={styles.students} aria-label={t('homework.student')} tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('homework.student')}</th>
            {columns.map(({ name, lesson }) => (
              <th key={name} scope="col">
                {bidiIsolate(lesson === null ? name : localize(lesson.title))}{' '}
                <small>{t('homework.solvedBy', { count: solvedBy(name) })}</small>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.name}>
              <th scope="row">{bidiIsolate(row.name)}</th>
              {columns.map((column) => (
                <td key={column.name}>{contentOf(workspace, row, column.name, t)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function contentOf(workspace: Workspace, { cells, remarks }: StudentRow, exercise: string, t: T) {
  const cell = cells.get(exercise);
  if (cell === undefined) return <small>{t('homework.notStarted')}</small>;
  const status =
    cell.mark === null ? (
      <span
        className={styles.status}
        data-status={cell.problem === 'unconfirmed' ? 'refused' : cell.status}
      >
        {verdictOf(t, cell)}
      </span>
    ) : (
      <MarkLabel mark={cell.mark} />
    );
  const hasChanged = remarks.some(
    (remark) => remark.reason === 'changedExercise' && remark.exercise === exercise,
  );
  const details = [...detailsOf(cell, t), ...(hasChanged ? [t('homework.oldRules')] : [])];
  const content = (
    <>
      {status}
      {details.map((text) => (
        <small key={text}> {text}</small>
      ))}
    </>
  );
  if (cell.replay === null) return content;
  return (
    <button
      type="button"
      title={t('homework.openRun')}
      onClick={() => void openWork(workspace, cell)}
    >
      {content}
    </button>
  );
}

function detailsOf(cell: WorkCell, t: T): readonly string[] {
  const { lesson, replay, work, mark } = cell;
  if (lesson === null) return [];
  if (lesson.challenge === undefined || !('hints' in work)) {
    const of = replay === null ? 0 : countQuestions(lesson);
    return of === 0 ? [] : [t('homework.answers', { correct: countCorrect(cell), of })];
  }
  const { level, par, goals } = lesson.challenge;
  const counts = { count: replay?.actions, target: par };
  const used =
    level === 'lab'
      ? t('homework.steps', { done: replay?.actions, of: goals.length })
      : t(level === 'design' ? 'homework.changes' : 'homework.actions', counts);
  // Hints that the student read after solving the challenge did not help.
  const isHelped = work.hints > 0 && (mark === null || mark === 'solvedWithHints');
  return [
    ...(replay ? [used] : []),
    ...(isHelped
      ? [t('homework.hints', { used: work.hints, of: countHints(lesson.challenge) })]
      : []),
  ];
}
