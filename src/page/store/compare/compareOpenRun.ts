import { notify } from '../notices.ts';
import type * as PairEditor from './editPair.ts';
import type { PairedRun } from '../../../model/protocol/RunPair.ts';
import type { RunSession } from '../session/session.ts';

/** Compares the open run with the same run under other settings, by default on another server. */
export function compareOpenRun(session: RunSession, settings?: string): void {
  withEditor(session, ({ openVariant }, run) => void openVariant(session, run, settings));
}

/** Repeats the open run's faults with its old settings and with its new ones. */
export function compareSettings(session: RunSession): void {
  withEditor(session, ({ openOldAndNewSettings }, run) => openOldAndNewSettings(run));
}

function withEditor(
  session: RunSession,
  open: (editor: typeof PairEditor, run: PairedRun) => void,
): void {
  const { setup } = session.state;
  if (setup === null) return;
  const run = { setup, inputs: session.inputs };
  // Vite would wrap a chained `then` with the import, and so not report a missing file to the page.
  const loading = import('./editPair.ts');
  loading.then(
    (editor) => open(editor, run),
    () => notify('notLoaded', 'bad'),
  );
}
