import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useT } from '../../shared/language/useT.ts';
import { editorHeadlineStore } from '../../../store/application/editorHeadline.ts';
import { useViolation } from '../../../store/application/violations.ts';
import { presentWorkload } from '../../../store/presentWorkload.ts';
import { RequestTable } from '../../shared/requests/RequestTable.tsx';
import { BreakResult } from './breaking/Breaking.tsx';
import { breakingStore } from './breaking/tryToBreak.ts';
import { chosenDraft, draftStore, followWorkload } from './drafts.ts';
import type { EditorProblem } from './editor/createEditor.ts';
import { Editor } from './editor/Editor.tsx';
import styles from './Program.module.css';
import { ProgramNotes } from './ProgramNotes.tsx';
import { programViewStore } from './programView.ts';
import { Reference } from './Reference.tsx';
import { RunButtons } from './RunButtons.tsx';
import {
  useRun,
  useScopedStore,
  useSession,
  useWorkspace,
} from '../../../store/session/context.ts';

/** The Application part of the workbench. It shows results only beside the text that produced them. */
export function Program() {
  const session = useSession();
  const t = useT();
  const draft = chosenDraft(useStore(draftStore));
  const { cover } = useScopedStore(programViewStore);
  const [problem, setProblem] = useState<EditorProblem | null>(null);
  const workload = useRun(() => presentWorkload(session));
  useEffect(() => {
    if (workload !== null) followWorkload(workload);
  }, [workload]);
  const isRunning = workload?.application?.source === draft.source;
  const { line, lineNote } = useMarkedLine();
  useEditorHeadline(isRunning);
  return (
    <section className={styles.program} aria-label={t('program.title')}>
      {cover === 'reference' && <Reference />}
      {cover === 'latest' && <LatestSteps />}
      <div className={styles.editor} hidden={cover !== null}>
        <Editor
          key={draft.id}
          line={isRunning ? line : null}
          lineNote={lineNote}
          onProblem={setProblem}
        />
      </div>
      <div className={styles.footer} hidden={cover === 'reference'}>
        <div className={styles.notes}>
          <ProgramNotes {...{ draft, isRunning, problem }} />
          <BreakResult />
        </div>
        <RunButtons source={draft.source} isRunning={isRunning} />
      </div>
    </section>
  );
}

function useEditorHeadline(isRunning: boolean): void {
  const workspace = useWorkspace();
  const isSearching = useScopedStore(breakingStore, ({ pool }) => pool !== null);
  useEffect(() => {
    if (isSearching || !isRunning)
      editorHeadlineStore.set(workspace, isSearching ? 'searching' : 'changed');
    return () => editorHeadlineStore.set(workspace, null);
  }, [workspace, isRunning, isSearching]);
}

function useMarkedLine(): { readonly line: number | null; readonly lineNote: string } {
  const t = useT();
  const errorLine = useRun(({ summary }) => summary?.application?.error?.line ?? null);
  const isStopped = useRun(({ summary }) => summary?.application?.phase === 'stopped');
  const { violation } = useViolation();
  if (violation === undefined || violation.line === null || isStopped)
    return { line: errorLine, lineNote: t('program.line_error') };
  const step = violation.requests
    .flatMap(({ steps }) => steps)
    .find(({ id }) => id === violation.step);
  const unmarked = step?.lastWriteOf ? 'lastWrite' : 'violation';
  return { line: violation.line, lineNote: t(`program.line_${step?.mark ?? unmarked}`) };
}

function LatestSteps() {
  const t = useT();
  const {
    succeeded = 0,
    failed = 0,
    recent = [],
  } = useRun(({ summary }) => summary?.application) ?? {};
  return (
    <div className={styles.latest}>
      <p className={styles.note}>{t('program.counts', { done: succeeded, errors: failed })}</p>
      <RequestTable label={t('program.latest')} requests={recent} />
    </div>
  );
}
