/** The file system that a container sees when it starts for the first time. */
import type { Origins, PlacedText } from './Origins.ts';
import { baseName, folderOf, joinPath, pathInside } from './paths.ts';
import { TEXT_MAX, type Unknowns } from './Unknowns.ts';

/** An image, a ConfigMap, a folder of the host or an empty volume. */
export interface Volume {
  /** Names the volume in a message about a file that is missing. */
  readonly name: string;
  /**
   * `complete` if `fileAt` knows every file, `missing` if the volume's files exist but were not
   * provided, and `partial` if further files may exist.
   */
  readonly contents: 'complete' | 'missing' | 'partial';
  /** @param path relative to the volume, and empty if the volume is a single file */
  readonly fileAt: (path: string) => PlacedText | null;
  readonly paths?: readonly string[];
}

export interface Mount {
  readonly path: string;
  readonly volume: Volume;
  readonly subPath?: string;
  readonly isReadOnly?: boolean;
}

export interface Storage {
  /** The files that scripts have written, by volume. Null marks a removed file. */
  readonly written: Map<Volume, Map<string, string | null>>;
  readonly origins: Origins;
  readonly unknowns: Unknowns;
  /** Finds a provided file that stands for one which no volume contains. */
  readonly substitute: (path: string) => PlacedText | null;
}

export function emptyVolume(name: string, contents: Volume['contents'] = 'complete'): Volume {
  return { name, contents, fileAt: () => null };
}

export class Files {
  readonly #mounts: Mount[];
  readonly #storage: Storage;

  constructor(root: Volume, storage: Storage) {
    this.#mounts = [{ path: '/', volume: root }];
    this.#storage = storage;
  }

  mount(mount: Mount): void {
    this.#mounts.push({ ...mount, path: joinPath('/', mount.path) });
  }

  /** Returns the content of a file that is known to exist, or null. */
  find(path: string): string | null {
    const [{ volume }, inner] = this.#locate(path);
    const written = this.#storage.written.get(volume)?.get(inner);
    return written === undefined ? this.#loaded(volume.fileAt(inner)) : written;
  }

  /** Returns the content of a file, which is an unknown if the file was not provided. */
  read(path: string): string {
    const [{ volume }, inner] = this.#locate(path);
    const name = volume.contents === 'complete' ? path : joinPath(volume.name, inner);
    const found = this.find(path) ?? this.#loaded(this.#storage.substitute(name || path));
    return found ?? `${this.#storage.unknowns.value(name || path)}\n`;
  }

  /** Returns null if it is not known whether the file exists. */
  has(path: string): boolean | null {
    const [{ volume }, inner] = this.#locate(path);
    if (this.find(path) !== null) return true;
    if (this.#storage.written.get(volume)?.has(inner)) return false;
    return volume.contents === 'partial' ? null : volume.contents === 'missing';
  }

  isFolder(path: string): boolean {
    const isMounted = this.#mounts.some((mount) => pathInside(path, mount.path) !== null);
    const looksLikeFile = /\.\w+$/.test(baseName(path));
    return (
      this.find(path) === null && ((isMounted && !looksLikeFile) || this.list(path).length > 0)
    );
  }

  /** Lists the known files directly in a folder. */
  list(folder: string): readonly string[] {
    const all = this.#mounts.flatMap(({ path, volume, subPath = '' }) =>
      [...(volume.paths ?? []), ...(this.#storage.written.get(volume)?.keys() ?? [])]
        .flatMap((inner) => pathInside(subPath, inner) ?? [])
        .map((inner) => joinPath(path, inner)),
    );
    return [...new Set(all)]
      .filter((path) => folderOf(path) === folder && this.find(path) !== null)
      .toSorted();
  }

  isReadOnly(path: string): boolean {
    return this.#locate(path)[0].isReadOnly === true;
  }

  /** @returns whether the file could be written or, if `text` is null, removed */
  write(path: string, text: string | null): boolean {
    const [{ volume, isReadOnly }, inner] = this.#locate(path);
    if (isReadOnly) return false;
    const { written, unknowns } = this.#storage;
    const kept = (text?.length ?? 0) > TEXT_MAX ? `${unknowns.value(path)}\n` : text;
    written.set(volume, (written.get(volume) ?? new Map()).set(inner, kept));
    return true;
  }

  #loaded(file: PlacedText | null): string | null {
    if (file !== null) this.#storage.origins.add(file);
    return file?.text ?? null;
  }

  /** The mount with the longest path decides, and the later one of two with the same path. */
  #locate(path: string): readonly [Mount, string] {
    const mount = this.#mounts
      .filter((one) => pathInside(one.path, path) !== null)
      .reduce((best, one) => (one.path.length >= best.path.length ? one : best));
    return [mount, joinPath(mount.subPath ?? '', pathInside(mount.path, path) ?? '')];
  }
}
