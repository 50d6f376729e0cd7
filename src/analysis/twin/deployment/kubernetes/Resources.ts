/** The Kubernetes resources of all manifests, and the references between them. */
import { fromBase64 } from '../../../../model/base/base64.ts';
import { emptyVolume, type MountedVolume } from '../../shell/Files.ts';
import type { PlacedText } from '../../../../model/formats/yaml/Place.ts';
import { nearest } from '../Project.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { baseName } from '../../../../model/base/paths.ts';

export function kindOf(resource: Tree): string {
  return resource.get('kind').peek;
}

/** A fragment without a name is called by its kind. */
export function nameOf(resource: Tree): string {
  return resource.get('metadata.name').peek || kindOf(resource).toLowerCase();
}

export function namespaceOf(resource: Tree): string {
  return resource.get('metadata.namespace').peek;
}

/** A resource without a namespace gets that of the command that applies it. */
export function mayShareNamespace(a: string, b: string): boolean {
  return a === b || a === '' || b === '';
}

export class Resources {
  readonly all: readonly Tree[];
  readonly #files = new Map<Tree, ReadonlyMap<string, PlacedText>>();
  /** Lists each resource under its kind, and under its kind with its name. */
  readonly #index: ReadonlyMap<string, readonly Tree[]>;

  constructor(documents: readonly Tree[]) {
    this.all = documents.flatMap(itemsOf);
    const byName = Map.groupBy(this.all, (one) => `${kindOf(one)}/${nameOf(one)}`);
    this.#index = new Map([...Map.groupBy(this.all, kindOf), ...byName]);
  }

  /** Returns the resources of a kind that `from` can refer to. */
  ofKind(kind: string, from: Tree): readonly Tree[] {
    return this.#visible(kind, from);
  }

  visibleFrom(from: Tree): readonly Tree[] {
    return this.all.filter((one) => mayShareNamespace(namespaceOf(one), namespaceOf(from)));
  }

  inAnyNamespace(kind: string): readonly Tree[] {
    return this.#index.get(kind) ?? [];
  }

  /** If several resources have that name, as in two environments, this returns the one in the closest file. */
  find(kind: string, name: string, from: Tree): Tree | undefined {
    const named = this.#visible(`${kind}/${name}`, from);
    return nearest(from.at.file, named, ({ at }) => at.file).at(-1);
  }

  /** Returns the keys of a ConfigMap or a Secret. */
  filesOf(resource: Tree): ReadonlyMap<string, PlacedText> {
    const isEncoded = kindOf(resource) === 'Secret';
    const files =
      this.#files.get(resource) ??
      new Map([
        ...resource.get('data').entries.flatMap(([key, value]) => {
          const file = isEncoded ? decoded(value) : value.placedText();
          return file === null ? [] : [[key, file] as const];
        }),
        ...resource
          .get('stringData')
          .entries.map(([key, value]) => [key, value.placedText()] as const),
      ]);
    this.#files.set(resource, files);
    return files;
  }

  /** @param items the keys to project, each with its path. If there are none, every key is a file. */
  volumeOf(kind: string, name: string, items: readonly Tree[], from: Tree): MountedVolume {
    const resource = this.find(kind, name, from);
    const label = `${kind} ${name}`;
    if (resource === undefined) return emptyVolume(label, 'missing');
    const all = this.filesOf(resource);
    const files =
      items.length === 0
        ? all
        : new Map(items.map((item) => [item.get('path').peek, all.get(item.get('key').peek)]));
    return {
      name: label,
      contents: 'complete',
      paths: [...files.keys()],
      fileAt: (path) => files.get(path) ?? null,
    };
  }

  /** Finds the only key with the name of a file that no volume provides. */
  namesake(path: string, from: Tree): PlacedText | null {
    if (!/\.(?:conf|sh)$/.test(path)) return null;
    const holders = [...this.ofKind('ConfigMap', from), ...this.ofKind('Secret', from)];
    const [only, other] = holders.flatMap((one) => this.filesOf(one).get(baseName(path)) ?? []);
    return other === undefined ? (only ?? null) : null;
  }

  #visible(key: string, from: Tree): readonly Tree[] {
    const namespace = namespaceOf(from);
    return (this.#index.get(key) ?? []).filter((one) =>
      mayShareNamespace(namespaceOf(one), namespace),
    );
  }
}

function itemsOf(document: Tree): readonly Tree[] {
  if (document.isList) return document.items.flatMap(itemsOf);
  return kindOf(document).endsWith('List')
    ? document.get('items').items.flatMap(itemsOf)
    : [document];
}

function decoded(value: Tree): PlacedText | null {
  const text = fromBase64(value.peek);
  return text === null ? null : { text, at: value.at, isPacked: true };
}
