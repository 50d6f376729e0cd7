import { useState, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { escapeHidden } from '../../../../model/base/bidiIsolate.ts';
import { useT } from '../../shared/language/useT.ts';
import { TYPED_CHARS_MAX } from '../../../../model/protocol/terminal/terminalLimits.ts';
import {
  discardDraft,
  editFile,
  fileDraftStore,
  saveFile,
  type SaveError,
  findDraft,
} from '../../../store/terminal/fileDrafts.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './Files.module.css';
import { FileText } from './FileText.tsx';
import { useStoredText } from './useStoredText.ts';
import { useMachineName } from '../machines/useMachineName.ts';
import type { FileLocation } from '../../../../model/protocol/terminal/TerminalView.ts';
import { useSession } from '../../../store/session/context.ts';

interface FileEditorProps {
  readonly file: FileLocation;
  readonly onClose: () => void;
}

/** Edits a text file of the simulated machine. Until the user changes the text, it follows the file. */
export function FileEditor({ file, onClose }: FileEditorProps) {
  const session = useSession();
  const t = useT();
  const [stored, setStored] = useStoredText(file);
  const draft = useStore(fileDraftStore, () => findDraft(file));
  const [error, setError] = useState<SaveError | null>(null);
  const [isClosing, setClosing] = useState(false);
  const hasChanged = draft !== undefined && stored !== undefined && draft.base !== stored;

  async function save(): Promise<boolean> {
    if (stored === undefined) return false;
    const failure = await saveFile(session, file, stored, setStored);
    setError(failure);
    setClosing(false);
    return failure === null;
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 's') return;
    event.preventDefault();
    void save();
  }

  function discardAndClose(): void {
    discardDraft(file);
    onClose();
  }

  return (
    <div
      ref={takeFocus}
      role="presentation"
      className={styles.editor}
      tabIndex={-1}
      data-editor
      onKeyDown={onKeyDown}
    >
      <div className={styles.row}>
        <span>
          <FileName {...file} />{' '}
          <output>{draft ? t('files.unsaved') : stored === null && t('files.isNew')}</output>
        </span>
        <Button aria-keyshortcuts="Control+S" onClick={() => void save()}>
          {t('files.save')}
        </Button>
        <Button look="strong" onClick={() => void save().then((isSaved) => isSaved && onClose())}>
          {t('files.saveAndClose')}
        </Button>
        <Button onClick={draft ? () => setClosing(true) : onClose}>{t('app.close')}</Button>
      </div>
      {isClosing && draft && (
        <div className={styles.row} role="alert">
          <span>{t('files.confirmClose')}</span>
          <Button onClick={discardAndClose}>{t('files.discard')}</Button>
          <Button onClick={() => setClosing(false)}>{t('files.keepEditing')}</Button>
        </div>
      )}
      {hasChanged && (
        <div className={styles.row} role="alert">
          <span>{t('files.changed')}</span>
          <Button onClick={() => discardDraft(file)}>{t('files.reload')}</Button>
        </div>
      )}
      {error !== null && error !== 'changed' && (
        <p className={styles.row} role="alert">
          {t(`files.${error}`, { max: TYPED_CHARS_MAX })}
        </p>
      )}
      {stored !== undefined && (
        <FileText
          path={file.path}
          text={draft?.text ?? stored ?? ''}
          onChange={(text) => editFile(file, text, stored)}
        />
      )}
    </div>
  );
}

function FileName({ machine, path }: FileLocation) {
  const name = useMachineName(machine);
  return <code>{escapeHidden(name === '' ? path : `${name}:${path}`)}</code>;
}

/**
 * Holds the focus while CodeMirror loads, so that typed letters are not the page's shortcuts. An editor
 * that a replay opens leaves the focus where it is.
 */
function takeFocus(editor: HTMLElement | null): void {
  const { activeElement, body } = document;
  if (activeElement === body || editor?.parentElement?.contains(activeElement)) editor?.focus();
}
