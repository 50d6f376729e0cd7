import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useT } from '../../views/shared/language/useT.ts';
import { PROGRAM_BLOCKED } from '../../../model/protocol/programWatch.ts';
import { allowProgram, hangStore } from '../../store/application/blockedPrograms.ts';
import { EMBEDDING } from '../../store/embedding.ts';
import { showWorkbench } from '../../store/layout.ts';
import { Button } from '../../ui/Button.tsx';
import { followSource, showSource } from '../../views/workbench/program/drafts.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useSession } from '../../store/session/context.ts';
import styles from '../../ui/NoticeBar.module.css';

/** Offers to stop a busy program, and explains why a program was stopped or not started. */
export function HangNotice() {
  const session = useSession();
  const t = useT();
  const { notice, stop } = useStore(hangStore);
  useEffect(() => {
    if (notice !== null && EMBEDDING === null) followSource(notice.source);
  }, [notice]);
  if (stop !== null)
    return (
      <div className={styles.notice}>
        <output>{t('program.busy')}</output>
        <Button onClick={stop}>{t('program.stop')}</Button>
      </div>
    );
  if (notice === null) return null;
  return (
    <div className={styles.notice} role="alert" data-wraps>
      <span>{t(`program.${notice.kind}`)}</span>
      <span className={styles.buttons}>
        {EMBEDDING === null && (
          <Button onClick={() => edit(session, notice.source)}>{t('program.edit')}</Button>
        )}
        {notice.kind === 'blocked' && (
          <Button onClick={() => allow(session, notice.source)}>{t('program.allow')}</Button>
        )}
        <Button onClick={() => hangStore.setState({ notice: null })}>{t('app.dismiss')}</Button>
      </span>
    </div>
  );
}

function edit(session: RunSession, source: string): void {
  showSource(source);
  showWorkbench(session, 'application');
}

function allow(session: RunSession, source: string): void {
  allowProgram(source);
  // The address bar keeps a link that was refused.
  if (session.state.linkError?.code === PROGRAM_BLOCKED.code) location.reload();
}
