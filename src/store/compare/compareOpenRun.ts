import { notify } from '../notices.ts';
import { inputsOfBranch, runStore } from '../run.ts';

/** Compares the open run with the same run under other settings, by default on another server. */
export function compareOpenRun(settings?: string): void {
  const { setup } = runStore.getState();
  if (setup === null) return;
  const run = { setup, inputs: inputsOfBranch() };
  import('./editPair.ts').then(
    ({ openVariant }) => openVariant(run, settings),
    () => notify('notLoaded', 'bad'),
  );
}
