/**
 * Decides which saved run is replaced when the open run is saved again.
 *
 * An automatic save replaces only the previous unnamed save of the same run. A named run changes
 * only when the user gives its name to the open run. Runs are keyed by their content, so two tabs
 * never overwrite each other's changes.
 */
import { fnv1a } from '../../../model/base/fnv.ts';
import type { SavedRun, RunStorage } from './SavedRun.ts';

/** Maximum number of unnamed runs. Named runs are kept until the user deletes them. */
export const UNNAMED_MAX = 20;

export interface RunSnapshot extends Omit<SavedRun, 'key' | 'name'> {
  /**
   * Identifies the open run and the current branch of its history, so that the next save of the
   * same branch can replace this save.
   */
  readonly line: string;
  /** The contents of the run's file. */
  readonly text: string;
}

export class RunSaver {
  private readonly storage: RunStorage;
  /**
   * The storage key of the latest save of each run, keyed by `RunSnapshot.line` (which identifies a
   * run and a branch of its history).
   */
  private readonly keys = new Map<string, string>();
  /** Keys of deleted runs, so that a run is not saved again just because it is still open. */
  private readonly deleted = new Set<string>();

  constructor(storage: RunStorage) {
    this.storage = storage;
  }

  keyOf(line: string): string | null {
    return this.keys.get(line) ?? null;
  }

  /** @param newName the name that the user is giving the run now. It replaces a run of that name. */
  async keep({ line, text, ...facts }: RunSnapshot, newName?: string): Promise<void> {
    const key = keyOfFile(text);
    const previousKey = this.keys.get(line);
    if (newName === undefined && previousKey === key && this.deleted.has(key)) return;
    if (newName) this.storage.requestPersistence();
    const all = await this.storage.list();
    const same = all.find((run) => run.key === key);
    const others = newestFirst(all).filter((run) => run !== same);
    const previous = others.find((run) => run.key === previousKey && run.name === '');
    const namesake = newName ? others.find((run) => run.name === newName) : undefined;
    const name = newName ?? same?.name ?? '';
    // Playback does not move the saved position of a named run, and rewinding moves no position.
    const isFixed = newName === undefined && name !== '';
    const stays = same !== undefined && (isFixed || same.atUs > facts.atUs);
    const unnamed = others.filter((run) => run.name === '' && run !== previous);
    const dropped = unnamed.slice(UNNAMED_MAX - (name === '' ? 1 : 0));
    const remove = [...dropped, previous, namesake].flatMap((run) => run?.key ?? []);
    await this.storage.change(
      stays ? { put: { ...same, name }, remove } : { put: { ...facts, key, name }, text, remove },
    );
    this.keys.set(line, key);
    this.deleted.delete(key);
  }

  async rename(key: string, name: string): Promise<void> {
    if (name !== '') this.storage.requestPersistence();
    const run = (await this.storage.list()).find((one) => one.key === key);
    if (run !== undefined) await this.storage.change({ put: { ...run, name } });
  }

  /** @returns a function that undoes the deletion */
  async delete(run: SavedRun): Promise<() => Promise<void>> {
    const text = await this.storage.textOf(run.key);
    await this.storage.change({ remove: [run.key] });
    this.deleted.add(run.key);
    return async () => {
      if (text !== null) await this.storage.change({ put: run, text });
      this.deleted.delete(run.key);
    };
  }
}

export function newestFirst(runs: readonly SavedRun[]): readonly SavedRun[] {
  return runs.toSorted((a, b) => b.keptAtMs - a.keptAtMs);
}

/** Computes a key from the setup and the inputs in a run's file, ignoring its playback position. */
function keyOfFile(text: string): string {
  const { run } = JSON.parse(text) as { readonly run: Readonly<Record<string, unknown>> };
  const history = JSON.stringify([run['s'], run['i']]);
  return [fnv1a(history), fnv1a(history, 1), history.length]
    .map((part) => part.toString(36))
    .join('-');
}
