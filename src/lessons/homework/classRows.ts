/** Exports the class table. Column names and values are the same in every language. */
import { escapeHidden } from '../../base/bidiIsolate.ts';
import type { Cell as CsvCell, Rows } from '../../base/csv.ts';
import type { Lesson } from '../../formats/lessons/Lesson.ts';
import type { ClassTable, Column, Remark } from './classTable.ts';
import type { Cell } from './judgeWork.ts';

/** Returns a row for each student, and then one for each result that the table left out. */
export function classRows({ columns, rows, leftOut }: ClassTable): Rows {
  const names = columns.flatMap((column) =>
    Object.keys(fieldsOf(column, undefined)).map((field) => asText(`${column.name} ${field}`)),
  );
  const students = rows.map(({ name, cells, remarks }) => [
    asText(name),
    [...cells.values()].filter(({ status }) => status === 'solved').length,
    ...columns.flatMap((column) => Object.values(fieldsOf(column, cells.get(column.name)))),
    remarks.map(codeOf).join('; '),
  ]);
  const others = leftOut.map((remark) => [
    asText(remark.student),
    null,
    ...names.map(() => null),
    `leftOut: ${remark.reason}`,
  ]);
  return [['name', 'solved', ...names, 'remarks'], ...students, ...others];
}

function fieldsOf({ lesson }: Column, cell: Cell | undefined): Readonly<Record<string, CsvCell>> {
  const status = cell?.status ?? 'notStarted';
  if (lesson === null) return { status };
  if (lesson.challenge === undefined) {
    const correct = cell?.replay ? countCorrect(cell) : null;
    return { status, correct, questions: countQuestions(lesson) };
  }
  const work = cell !== undefined && 'hints' in cell.work ? cell.work : null;
  return {
    status,
    actions: cell?.replay?.actions ?? null,
    par: lesson.challenge.par,
    checks: work?.checks ?? null,
    hints: work?.hints ?? null,
    seed: work?.seed ?? null,
  };
}

export function countQuestions({ steps }: Lesson): number {
  return steps.filter(({ prediction }) => prediction !== undefined).length;
}

export function countCorrect({ answers }: Cell): number {
  return answers.filter(({ mark }) => mark === 'correct').length;
}

function codeOf({ reason, exercise, detail }: Remark): string {
  return escapeHidden([reason, exercise, detail && `(${detail})`].filter(Boolean).join(' '));
}

/** Matches the names that a spreadsheet would read as a formula, a number, a date or a boolean. */
const CONVERTED =
  /^\P{L}|^(?:true|false)$|^(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[ ./-]?\d/iu;

function asText(name: string): string {
  return escapeHidden(CONVERTED.test(name) ? `'${name}` : name);
}
