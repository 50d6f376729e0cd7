/**
 * Decides what a new state of the open run replaces among the kept ones.
 *
 * A run that goes on replaces its former state, and nothing else: another branch, and a run that got its name in an
 * earlier visit, stay as they are. Runs are known by their content, so two tabs never overwrite each other's deeds.
 */
import { fnv1a } from '../../base/fnv.ts';
import type { KeptRun, RunStorage } from './KeptRun.ts';

/** So many runs without a name are kept; named runs stay until the user deletes them. */
export const UNNAMED_MAX = 20;

export interface RunSnapshot extends Omit<KeptRun, 'key' | 'name'> {
  /** Which opened run, and which of its branches. */
  readonly line: string;
  /** Its file. */
  readonly text: string;
}

export class RunKeeper {
  private readonly storage: RunStorage;
  /** The last state of each line. */
  private readonly keys = new Map<string, string>();
  /** Lines that were named while they were open: the name goes on with them. */
  private readonly named = new Set<string>();
  /** They are not kept again only because they are still open. */
  private readonly deleted = new Set<string>();

  constructor(storage: RunStorage) {
    this.storage = storage;
  }

  keyOf(line: string): string | null {
    return this.keys.get(line) ?? null;
  }

  /** @param newName somebody names it now */
  async keep({ line, text, ...facts }: RunSnapshot, newName?: string): Promise<void> {
    const key = keyOfFile(text);
    const formerKey = this.keys.get(line);
    if (newName === undefined && formerKey === key && this.deleted.has(key)) return;
    if (newName !== undefined) this.named.add(line);
    if (newName) this.storage.requestPersistence();
    const all = await this.storage.list();
    const isFree = (run: KeptRun): boolean => run.name === '' || this.named.has(line);
    const same = all.find((run) => run.key === key);
    const former = all.find((run) => run.key === formerKey && run !== same && isFree(run));
    const name = newName ?? (same?.name || (former?.name ?? ''));
    // Who looks back has not undone anything.
    const stays = same !== undefined && (!isFree(same) || same.atUs > facts.atUs);
    const unnamed = all.filter((run) => run.name === '' && run !== same && run !== former);
    const dropped = newestFirst(unnamed).slice(UNNAMED_MAX - (name === '' ? 1 : 0));
    const remove = [...dropped, ...(former ? [former] : [])].map((run) => run.key);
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

  /** @returns what brings it back */
  async delete(run: KeptRun): Promise<() => Promise<void>> {
    const text = await this.storage.textOf(run.key);
    await this.storage.change({ remove: [run.key] });
    this.deleted.add(run.key);
    return async () => {
      if (text !== null) await this.storage.change({ put: run, text });
      this.deleted.delete(run.key);
    };
  }
}

export function newestFirst(runs: readonly KeptRun[]): readonly KeptRun[] {
  return runs.toSorted((a, b) => b.keptAtMs - a.keptAtMs);
}

/** Of the setup and the inputs in a run's file, whatever its moment. */
function keyOfFile(text: string): string {
  const { run } = JSON.parse(text) as { readonly run: Readonly<Record<string, unknown>> };
  const history = JSON.stringify([run['s'], run['i']]);
  return [fnv1a(history), fnv1a(history, 1), history.length]
    .map((part) => part.toString(36))
    .join('-');
}
