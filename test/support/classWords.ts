/** The English texts of the class table, for the tests of its CSV file. */
import { csvOf } from '../../src/base/csv.ts';
import { addStrings, translatorFor } from '../../src/i18n/translate.ts';
import { classRows } from '../../src/lessons/homework/classRows.ts';
import type { ClassTable } from '../../src/lessons/homework/classTable.ts';
import { classWords } from '../../src/views/learn/homework/classWords.ts';
import { english as homework } from '../../src/views/learn/homework/english.ts';
import { english as marks } from '../../src/views/learn/marks/english.ts';

export function csvLinesOf(table: ClassTable): readonly string[] {
  addStrings('en', { homework, marks });
  const words = classWords(translatorFor('en'), ({ en }) => en, table.columns);
  return csvOf(classRows(table, words)).split('\r\n').slice(0, -1);
}
