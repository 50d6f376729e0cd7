import { useEffect, useRef, useState } from 'react';
import { useT } from '../../../i18n/useT.ts';
import type { CodeEditor } from './createEditor.ts';
import { chosenDraft, draftStore, editDraft } from './drafts.ts';
import styles from './Program.module.css';

interface EditorProps {
  readonly line: number | null;
  readonly lineNote: string;
}

/** Edits the chosen draft. CodeMirror is not a lazy part, because the page prefetches all of those. */
export function Editor({ line, lineNote }: EditorProps) {
  const t = useT();
  const host = useRef<HTMLDivElement>(null);
  const [editor, setEditor] = useState<CodeEditor | null>(null);
  const [isMissing, setMissing] = useState(false);
  useEffect(() => {
    let isMounted = true;
    let close: (() => void) | undefined;
    import('./createEditor.ts').then(
      ({ createEditor }) => {
        if (!isMounted || host.current === null) return;
        const { id, source } = chosenDraft(draftStore.getState());
        const created = createEditor(host.current, source, editDraft);
        const unsubscribe = draftStore.subscribe((state) => {
          if (chosenDraft(state).id === id) created.setSource(chosenDraft(state).source);
        });
        close = () => {
          unsubscribe();
          created.destroy();
        };
        setEditor(created);
      },
      () => setMissing(true),
    );
    return () => {
      isMounted = false;
      close?.();
    };
  }, []);
  useEffect(
    () =>
      editor?.annotate({
        label: t('program.editor'),
        unsharedNote: t('program.notShared'),
        line,
        lineNote,
      }),
    [editor, t, line, lineNote],
  );
  if (isMissing) return <p role="alert">{t('program.editorMissing')}</p>;
  return (
    <div className={styles.editor}>
      <div ref={host} data-editor />
    </div>
  );
}
