import { useEffect, useState, type ClipboardEvent } from 'react';
import { csvOf } from '../../../../model/base/csv.ts';
import { chooseFiles } from '../../../files/chooseFiles.ts';
import { download } from '../../../files/download.ts';
import { dropFiles } from '../../../files/droppedFile.ts';
import { useT } from '../../shared/language/useT.ts';
import { classRows } from '../../../../content/lessons/homework/classRows.ts';
import type {
  ClassTable,
  Remark,
  StudentRow,
} from '../../../../content/lessons/homework/classTable.ts';
import {
  chooseAssignment,
  clearClassTable,
  loadClassTable,
  useClassTable,
} from '../../../store/homework/classResults.ts';
import { openDialog, useLayout } from '../../../store/layout.ts';
import { Button } from '../../../ui/Button.tsx';
import { Fold } from '../../../ui/Fold.tsx';
import { WholePage } from '../../shared/controls/WholePage.tsx';
import shared from '../handIn/HandIn.module.css';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { usePausedRun } from '../../shared/runData/usePausedRun.ts';
import { classWords, titleOf } from './classWords.ts';
import styles from './Homework.module.css';
import { Remarks } from './Remarks.tsx';
import { StudentTable } from './StudentTable.tsx';
import { WrongAnswers } from './WrongAnswers.tsx';
import { useWorkspace } from '../../../store/session/context.ts';

const FAKES = ['rehearse', 'helper', 'copy', 'edit'] as const;

/** The lecturer's page, which replays the students' results. */
export function ClassPage() {
  return useLayout((layout) => layout.dialog === 'classTable') ? <OpenPage /> : null;
}

function OpenPage() {
  const t = useT();
  const table = useClassTable();
  usePausedRun();
  useEffect(() => void loadClassTable(), []);
  const { rows, leftOut, columns } = table;
  const remarks = rows.flatMap((row) => row.remarks);
  return (
    <WholePage
      title={t('homework.classTable')}
      onClose={() => openDialog(null)}
      bar={rows.length + leftOut.length > 0 && <Export table={table} />}
    >
      <div className={styles.scrolled} data-testid="class-table" aria-busy={rows.some(isWaiting)}>
        <div className={styles.both}>
          <div className={shared.stack}>
            <AddResults />
            <Fold title={t('homework.fakes')} isOpen={rows.length === 0}>
              <p>{t('homework.fakesIntro')}</p>
              <ul className={styles.fakes}>
                {FAKES.map((fake) => (
                  <li key={fake}>{t(`homework.fake_${fake}`)}</li>
                ))}
              </ul>
            </Fold>
            <Remarks kind="leftOut" remarks={leftOut} columns={columns} />
            <Remarks
              kind="remarks"
              remarks={remarks.filter(({ reason }) => reason !== 'changedExercise')}
              columns={columns}
            />
            <WrongAnswers rows={rows} />
          </div>
          {table.shown !== null && (
            <div className={shared.stack}>
              <Heading table={table} />
              <ChangedExercises remarks={remarks} columns={columns} />
              <StudentTable table={table} />
            </div>
          )}
        </div>
      </div>
    </WholePage>
  );
}

interface ChangedProps {
  readonly remarks: readonly Remark[];
  readonly columns: ClassTable['columns'];
}

/** Names the changed exercises once, because the same remark usually applies to the whole class. */
function ChangedExercises({ remarks, columns }: ChangedProps) {
  const t = useT();
  const localize = useLocalized();
  const changed = remarks.filter(({ reason }) => reason === 'changedExercise');
  const titles = [...new Set(changed.map(({ exercise }) => exercise))].map((name) =>
    t('homework.quoted', { title: titleOf(localize, columns, name) }),
  );
  if (titles.length === 0) return null;
  return <p>{t('homework.changed', { titles: titles.join(t('runs.comma')) })}</p>;
}

function isWaiting({ cells }: StudentRow): boolean {
  return cells.values().some(({ status }) => status === 'waiting');
}

function Export({ table }: { readonly table: ClassTable }) {
  const t = useT();
  const localize = useLocalized();
  const { length } = table.rows;
  const done = length - table.rows.filter(isWaiting).length;
  const progress = t('homework.progress', { done, of: length });
  const save = (): void => {
    const csv = csvOf(classRows(table, classWords(t, localize, table.columns)));
    download(new Blob([csv], { type: 'text/csv' }), 'slotscope-class.csv');
  };
  return (
    <>
      {done < length && <progress value={done} max={length} aria-label={progress} />}
      <span className={shared.quiet}>{progress}</span>
      <Button
        className={styles.last}
        whyNot={done < length ? t('homework.stillReplaying') : null}
        onClick={save}
      >
        {t('homework.exportCsv')}
      </Button>
      <Button onClick={clearClassTable}>{t('homework.clear')}</Button>
    </>
  );
}

/** A paste is added at once. The button is for phone keyboards, which insert text without pasting. */
function AddResults() {
  const workspace = useWorkspace();
  const t = useT();
  const [typed, setTyped] = useState('');
  const add = (text: string): void => {
    setTyped('');
    void dropFiles(workspace, [new File([text], 'pasted.txt')]);
  };
  const onPaste = (event: ClipboardEvent): void => {
    const text = event.clipboardData.getData('text/plain');
    if (text.trim() === '') return;
    event.preventDefault();
    add(text);
  };
  return (
    <>
      <textarea
        className={shared.text}
        rows={2}
        value={typed}
        placeholder={t('homework.pasteHere')}
        aria-label={t('homework.pasteHere')}
        onChange={(event) => setTyped(event.target.value)}
        onPaste={onPaste}
      />
      <div className={shared.buttons}>
        {typed.trim() !== '' && (
          <Button look="strong" onClick={() => add(typed)}>
            {t('homework.add')}
          </Button>
        )}
        <Button onClick={() => chooseFiles('', (files) => void dropFiles(workspace, files))}>
          {t('homework.chooseFiles')}
        </Button>
      </div>
      <p className={shared.quiet}>{t('homework.pasteHint')}</p>
    </>
  );
}

/** Names the table's assignment, and offers the others if the results belong to several. */
function Heading({ table: { groups, shown } }: { readonly table: ClassTable }) {
  const t = useT();
  const labels = groups.map(({ assignment, results }) => {
    const title =
      assignment === null
        ? t('homework.noAssignment')
        : assignment.title || assignment.exercises.join(', ');
    return t('homework.group', { title, count: results });
  });
  if (groups.length === 1) return <h3 className={styles.heading}>{labels[0]}</h3>;
  return (
    <select
      className={styles.groups}
      aria-label={t('homework.assignment')}
      value={shown?.key}
      onChange={(event) => chooseAssignment(event.target.value)}
    >
      {groups.map(({ key }, at) => (
        <option key={key} value={key}>
          {labels[at]}
        </option>
      ))}
    </select>
  );
}
