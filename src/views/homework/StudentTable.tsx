import { bidiIsolate } from '../../base/bidiIsolate.ts';
import { useT, type T } from '../../i18n/useT.ts';
import { countCorrect, countQuestions } from '../../lessons/homework/classRows.ts';
import type { ClassTable } from '../../lessons/homework/classTable.ts';
import type { Cell } from '../../lessons/homework/judgeWork.ts';
import { openWork } from '../../store/homework/classResults.ts';
import { useLocalized } from '../labels/useLocalized.ts';
import styles from './Homework.module.css';

/** Shows a row for each student and a column for each exercise. A cell opens the student's run. */
export function StudentTable({ table: { columns, rows } }: { readonly table: ClassTable }) {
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
          {rows.map(({ name, cells }) => (
            <tr key={name}>
              <th scope="row">{bidiIsolate(name)}</th>
              {columns.map((column) => (
                <td key={column.name}>{contentOf(cells.get(column.name), t)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function contentOf(cell: Cell | undefined, t: T) {
  if (cell === undefined) return <small>{t('homework.notStarted')}</small>;
  const status = (
    <span
      className={styles.status}
      data-status={cell.problem === 'unconfirmed' ? 'refused' : cell.status}
    >
      {t(`homework.status_${cell.status}`)}
    </span>
  );
  if (cell.replay === null) return status;
  return (
    <button type="button" title={t('homework.openRun')} onClick={() => void openWork(cell)}>
      {status} <small>{scoreOf(cell, t)}</small>
    </button>
  );
}

function scoreOf(cell: Cell, t: T): string {
  const { lesson, replay } = cell;
  if (lesson?.challenge)
    return t('homework.actions', { actions: replay?.actions, par: lesson.challenge.par });
  const of = lesson === null ? 0 : countQuestions(lesson);
  return of === 0 ? '' : t('homework.answers', { correct: countCorrect(cell), of });
}
