import { useEffect, useState } from 'react';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { downloadJson } from '../../../files/downloadJson.ts';
import { saveRunFile } from '../../../files/sharedRuns.ts';
import { useT } from '../../shared/language/useT.ts';
import type { SavedRun } from '../../../store/saved/SavedRun.ts';
import {
  changeSavedRuns,
  deleteKept,
  fileOfSavedRun,
  followOtherTabs,
  renameKept,
  useKept,
} from '../../../store/saved/savedRuns.ts';
import { openDialog } from '../../../store/layout.ts';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { useSettings } from '../../../store/settings.ts';
import { Button } from '../../../ui/Button.tsx';
import { Modal } from '../../../ui/Modal.tsx';
import { scenarioTitle } from '../../shared/labels/scenarioTitle.ts';
import { keyOfOpenRun, nameOpenRun, saveOpenRun } from './saveOpenRun.ts';
import { fileNameOf, openSavedRun } from './leaveFor.ts';
import { Outcome } from './Outcome.tsx';
import { OwnRow } from './OwnRow.tsx';
import { formatWhen } from './formatWhen.ts';
import { runTitle } from './runTitle.ts';
import { useRun, useWorkspace } from '../../../store/session/context.ts';
import styles from './SavedRuns.module.css';

/** Lists the open run and the runs saved in this browser. */
export function SavedRunsDialog() {
  const workspace = useWorkspace();
  const t = useT();
  useEffect(followOtherTabs, []);
  useEffect(() => void saveOpenRun(workspace).then(() => changeSavedRuns()), [workspace]);
  const runs = useKept((kept) => kept.runs);
  const storageError = useKept((kept) => kept.storageError);
  const deleted = useKept((kept) => kept.deleted);
  const showsOpen = !useLesson(isLessonOpen);
  const open = runs.find(({ key }) => showsOpen && key === keyOfOpenRun(workspace));
  const others = runs.filter((run) => run !== open);
  return (
    <Modal
      open
      onClose={() => openDialog(null)}
      title={t('topbar.savedRuns')}
      closeLabel={t('app.close')}
    >
      {storageError !== null && (
        <p className={styles.storageError}>
          {t(`savedRuns.storage_${storageError}`)}{' '}
          <Button onClick={() => void saveRunFile(workspace)}>{t('topbar.saveFile')}</Button>
        </p>
      )}
      <ul>
        {showsOpen && <OpenRow kept={open} />}
        {others.map((run) => (
          <KeptRow key={run.key} run={run} />
        ))}
      </ul>
      {storageError === null && <p className={styles.caption}>{t('savedRuns.keptHere')}</p>}
      {deleted !== null && (
        <div className={styles.buttons}>
          <output className={styles.caption}>
            {t('savedRuns.deleted', { title: runTitle(deleted.run) })}
          </output>
          <Button onClick={() => void deleted.undo()}>{t('savedRuns.undo')}</Button>
        </div>
      )}
    </Modal>
  );
}

function OpenRow({ kept }: { readonly kept: SavedRun | undefined }) {
  const workspace = useWorkspace();
  const t = useT();
  const scenario = useRun((run) => run.setup?.scenario ?? '');
  const second = useRun((run) => Math.floor(run.transport.nowUs / 1_000_000));
  return (
    <OwnRow
      title={kept ? runTitle(kept) : scenarioTitle(scenario)}
      name={kept?.name ?? ''}
      onOpen={() => openDialog(null)}
      onName={(name) => void nameOpenRun(workspace, name)}
      onSave={() => void saveRunFile(workspace)}
      onDelete={kept && (() => void deleteKept(kept))}
    >
      <b>{t('savedRuns.openNow')}</b> · {formatClock(second * 1_000_000, 1_000_000)}
    </OwnRow>
  );
}

function KeptRow({ run }: { readonly run: SavedRun }) {
  const workspace = useWorkspace();
  const t = useT();
  const language = useSettings((settings) => settings.language);
  const [nowMs] = useState(Date.now);
  const save = async (): Promise<void> => {
    const text = await fileOfSavedRun(run);
    if (text !== null) downloadJson(text, fileNameOf(run));
  };
  return (
    <OwnRow
      title={runTitle(run)}
      name={run.name}
      onOpen={() => void openSavedRun(workspace, run)}
      onName={(name) => void renameKept(run, name)}
      onSave={() => void save()}
      onDelete={() => void deleteKept(run)}
    >
      {run.keptAtMs > 0 && `${formatWhen(run.keptAtMs, nowMs, language)} · `}
      {run.miniature ? <Outcome outcome={run.miniature.outcome} /> : t('savedRuns.noPreview')}
    </OwnRow>
  );
}
