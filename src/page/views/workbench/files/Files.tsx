import { useState } from 'react';
import { useStore } from 'zustand';
import { escapeHidden } from '../../../../model/base/bidiIsolate.ts';
import { formatBytes } from '../../../../model/base/formatQuantity.ts';
import { useT } from '../../shared/language/useT.ts';
import { PATH_CHARS_MAX } from '../../../../model/protocol/terminal/terminalLimits.ts';
import {
  HOME_DIRECTORY,
  type FileLocation,
} from '../../../../model/protocol/terminal/TerminalView.ts';
import { acceptsProject } from '../../../store/terminal/acceptsProject.ts';
import { fileDraftStore } from '../../../store/terminal/fileDrafts.ts';
import { openWorkbench } from '../../../store/terminal/openWorkbench.ts';
import {
  findView,
  listTerminals,
  activeMachine,
  useTerminals,
} from '../../../store/terminal/terminals.ts';
import { Button } from '../../../ui/Button.tsx';
import { useRunQuery } from '../../shared/runData/useRunQuery.ts';
import frame from '../Terminal.module.css';
import { FileEditor } from './FileEditor.tsx';
import { addProjectArchive, addProjectFolder } from './projectActions.ts';
import styles from './Files.module.css';
import { resolvePath } from '../../../../simulator/shell/paths.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';

/** The list of the machine's files, or the editor for the chosen one. */
export function Files() {
  const session = useSession();
  const t = useT();
  const machine = useTerminals(() => activeMachine(session));
  const [file, setFile] = useState<FileLocation | null>(null);
  return (
    <section className={frame.terminal} aria-label={t('files.title')} data-terminal>
      {file === null ? (
        <FileList machine={machine} onOpen={(path) => setFile({ machine, path })} />
      ) : (
        <FileEditor file={file} onClose={() => openWorkbench(session)} />
      )}
    </section>
  );
}

function FileList({
  machine,
  onOpen,
}: {
  readonly machine: number;
  readonly onOpen: (path: string) => void;
}) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const listed = useRunQuery('terminal.files', { machine });
  const files = new Map(listed?.map((file) => [file.path, file]));
  const all = [...useStore(fileDraftStore).drafts.values()];
  const drafts = new Set(all.flatMap((one) => (one.machine === machine ? one.path : [])));
  const [name, setName] = useState('');
  const paths = [...new Set([...drafts, ...files.keys()])];
  const whyNot = (path: string): string | null =>
    files.get(path)?.isText === false ? t('files.notText') : null;
  const newPath = toAbsolutePath(session, name.trim() || 'redis.conf');
  return (
    <>
      <form
        className={styles.row}
        action={() => {
          if (whyNot(newPath) === null) onOpen(newPath);
        }}
      >
        <input
          aria-label={t('files.name')}
          placeholder="redis.conf"
          maxLength={PATH_CHARS_MAX}
          autoCapitalize="off"
          spellCheck={false}
          value={name}
          onChange={(event) => setName(event.target.value)}
        />
        <Button type="submit" whyNot={whyNot(newPath)}>
          {t('files.new')}
        </Button>
        {acceptsProject(session) && (
          <>
            <Button onClick={() => addProjectFolder(workspace)}>{t('files.addFolder')}</Button>
            <Button onClick={() => addProjectArchive(workspace)}>{t('files.addArchive')}</Button>
          </>
        )}
      </form>
      <ul className={styles.list}>
        {listed !== undefined && paths.length === 0 && <li>{t('files.none')}</li>}
        {paths.map((path) => (
          <li key={path}>
            <Button look="quiet" whyNot={whyNot(path)} onClick={() => onOpen(path)}>
              <code>{escapeHidden(path)}</code>
            </Button>
            {drafts.has(path) ? t('files.unsaved') : formatBytes(files.get(path)?.bytes ?? 0)}
          </li>
        ))}
      </ul>
    </>
  );
}

/** Resolves a name in the active terminal's directory. */
function toAbsolutePath(session: RunSession, name: string): string {
  const directory = findView(session, listTerminals(session)[0] ?? 1)?.directory ?? HOME_DIRECTORY;
  return resolvePath(directory, name.replace(/^~(?=\/)/, HOME_DIRECTORY));
}
