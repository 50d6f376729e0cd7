/**
 * A value in a YAML file. It keeps its place, so that a finding can name it and a fix can edit it,
 * and it records whether it was read, so that no key is passed over in silence.
 */
import type { Place, PlacedText } from './Place.ts';
import type { Budget } from './Budget.ts';

/** The position of a value in the text of its file, as offsets. */
export interface Syntax {
  readonly source: string;
  readonly style: 'plain' | 'quoted' | 'literal' | 'folded' | 'block' | 'flow';
  readonly from: number;
  readonly to: number;
  /** The key of an entry of a map. */
  readonly key?: { readonly from: number; readonly to: number; readonly isInFlow: boolean };
}

/** Null is YAML's null, and undefined a key that the file lacks. */
export type Content = string | null | undefined | readonly Tree[] | ReadonlyMap<string, Tree>;

export interface TreeParts {
  readonly content: Content;
  /** The keys that lead to the value, such as `sentinel.quorum`. */
  readonly path: string;
  readonly at: Place;
  /** Absent if the value cannot be edited. */
  readonly syntax?: Syntax | undefined;
  /** The budget of the input, which pays for each access to the value, and for YAML that a string holds. */
  readonly budget?: Budget;
  /** Compose's `!reset` or `!override`. */
  readonly tag?: string | undefined;
  /** The line of an earlier key with the same name and another value, which this one replaces. */
  readonly replacedLine?: number;
  /** For a key that the file lacks: the nearest value that exists, and the keys below it. */
  readonly missing?: { readonly parent: Tree; readonly keys: readonly string[] };
}

const LOOKUP_STEPS = 4;

export class Tree {
  readonly parts: TreeParts;
  #isRead = false;
  #isIgnored = false;

  constructor(parts: TreeParts) {
    this.parts = parts;
  }

  get path(): string {
    return this.parts.path;
  }

  get at(): Place {
    return this.parts.at;
  }

  get isMap(): boolean {
    return this.parts.content instanceof Map;
  }

  get isList(): boolean {
    return Array.isArray(this.parts.content);
  }

  /** Whether the file has the key, even with a null value. */
  get isPresent(): boolean {
    return this.parts.content !== undefined;
  }

  /** Whether the value is absent, null, an empty string or a collection of such values. */
  get isEmpty(): boolean {
    const { content } = this.parts;
    return typeof content === 'string' ? content === '' : this.children.every((one) => one.isEmpty);
  }

  get children(): readonly Tree[] {
    const { content } = this.parts;
    return typeof content === 'object' && content !== null
      ? this.#charged([...content.values()])
      : [];
  }

  get entries(): readonly (readonly [string, Tree])[] {
    const { content } = this.parts;
    return content instanceof Map ? this.#charged([...content]) : [];
  }

  /** Every loop of a reader lists or looks up values, so charging these two bounds all nested loops. */
  #charged<Item>(items: readonly Item[]): readonly Item[] {
    this.parts.budget?.spend(items.length / 4, this.at);
    return items;
  }

  get items(): readonly Tree[] {
    return this.isList ? this.children : [];
  }

  /** Returns a scalar's text without marking it as read, or an empty string. */
  get peek(): string {
    return typeof this.parts.content === 'string' ? this.parts.content : '';
  }

  with(changes: Partial<TreeParts>): Tree {
    return new Tree({ ...this.parts, ...changes });
  }

  child(key: string): Tree {
    const { content, path, at, missing, budget } = this.parts;
    budget?.spend(LOOKUP_STEPS, at);
    const found: Tree | undefined = content instanceof Map ? content.get(key) : undefined;
    if (content instanceof Map) this.#isRead = true;
    const keys = [...(missing?.keys ?? []), key];
    const parent = missing?.parent ?? this;
    return (
      found ??
      new Tree({ content: undefined, path: pathTo(path, key), at, missing: { parent, keys } })
    );
  }

  get(path: string): Tree {
    return path.split('.').reduce<Tree>((tree, key) => tree.child(key), this);
  }

  has(...paths: readonly string[]): boolean {
    const find = (tree: Tree | undefined, key: string): Tree | undefined =>
      tree?.parts.content instanceof Map ? tree.parts.content.get(key) : undefined;
    this.parts.budget?.spend(LOOKUP_STEPS * paths.length, this.at);
    return paths.some((path) => path.split('.').reduce(find, this) !== undefined);
  }

  /** Reads a scalar. A value that `parse` rejects stays unread, and is reported as not understood. */
  read<Value>(parse: (text: string) => Value | undefined): Value | undefined {
    const { content } = this.parts;
    const value = typeof content === 'string' && content !== '' ? parse(content) : undefined;
    this.#isRead ||= value !== undefined;
    return value;
  }

  text(): string | undefined {
    return this.read(String);
  }

  oneOf<Word extends string>(...words: readonly Word[]): Word | undefined {
    return this.read((text) => words.find((word) => word === text));
  }

  count(): number | undefined {
    return this.read((text) => (/^\d+$/.test(text) ? Number(text) : undefined));
  }

  /** Helm and Kubernetes read YAML 1.1, in which `yes` and `on` are true. A quoted word is a string. */
  flag(): boolean | undefined {
    return this.read((text) => {
      if (/^(?:y|yes|true|on)$/i.test(text) && (this.#isPlain || text === 'true')) return true;
      return /^(?:n|no|false|off)$/i.test(text) && this.#isPlain ? false : undefined;
    });
  }

  get #isPlain(): boolean {
    return (this.parts.syntax?.style ?? 'plain') === 'plain';
  }

  texts(): readonly string[] {
    return this.items.flatMap((item) => item.text() ?? []);
  }

  /** Reads a string of several lines. A block starts on the line after its key. */
  placedText(): PlacedText {
    const style = this.parts.syntax?.style;
    const line = this.at.line + Number(style === 'literal' || style === 'folded');
    return { text: this.text() ?? '', at: { ...this.at, line }, isPacked: style !== 'literal' };
  }

  /**
   * Marks keys as irrelevant for failovers, with everything below them.
   *
   * @param paths separated by spaces. A key may contain `*`. If omitted, the value itself is marked.
   */
  ignore(paths?: string): this {
    if (paths === undefined) this.#isIgnored = true;
    for (const path of paths?.trim().split(/\s+/) ?? []) {
      const [first = '', ...rest] = path.split('.');
      const pattern = new RegExp(`^${RegExp.escape(first).replaceAll('\\*', '.*')}$`, 's');
      for (const [key] of this.entries)
        if (pattern.test(key))
          this.child(key).ignore(rest.length === 0 ? undefined : rest.join('.'));
    }
    return this;
  }

  /** Returns the outermost values that are neither read, nor ignored, nor empty. */
  unread(): readonly Tree[] {
    if (this.#isIgnored || this.isEmpty) return [];
    return this.#isTouched ? this.children.flatMap((child) => child.unread()) : [this];
  }

  get #isTouched(): boolean {
    return this.#isRead || this.#isIgnored || this.children.some((child) => child.#isTouched);
  }
}

export function pathTo(path: string, key: string): string {
  return path === '' ? key : `${path}.${key}`;
}

/** Many keys take either one value or a list. */
export function listOf(tree: Tree): readonly Tree[] {
  return tree.isList ? tree.items : [tree];
}

/** Returns a copy of a tree in which `change` has replaced each string. */
export function mapStrings(tree: Tree, change: (text: string, value: Tree) => string): Tree {
  const { content } = tree.parts;
  if (typeof content === 'string') return tree.with({ content: change(content, tree) });
  if (tree.isList) return tree.with({ content: tree.items.map((one) => mapStrings(one, change)) });
  if (!tree.isMap) return tree.with({});
  return tree.with({
    content: new Map(tree.entries.map(([key, one]) => [key, mapStrings(one, change)])),
  });
}

/**
 * Lays one tree over another. Maps are merged key by key, and any other value is replaced.
 *
 * @param isAppended whether the list under a key is added to the earlier one
 */
export function mergeTrees(
  base: Tree,
  over: Tree,
  isAppended: (key: string) => boolean = () => false,
  key = '',
): Tree {
  if (over.parts.tag === '!reset') return over.with({ content: null });
  if (over.parts.tag === '!override') return over;
  if (base.isList && over.isList && isAppended(key))
    return over.with({ content: [...base.items, ...over.items] });
  if (!base.isMap || !over.isMap) return over;
  const content = new Map(base.entries);
  for (const [name, value] of over.entries) {
    const earlier = content.get(name);
    content.set(name, earlier === undefined ? value : mergeTrees(earlier, value, isAppended, name));
  }
  return over.with({ content });
}
