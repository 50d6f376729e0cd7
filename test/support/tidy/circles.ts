import { posix } from 'node:path';
import type { SourceFile } from './SourceFile.ts';

/**
 * Finds import cycles, including type imports, with Tarjan's algorithm for strongly connected
 * components. No file in a cycle can be read before the others. Each cycle lists its files in
 * import order.
 */
export function circlesIn(sources: readonly SourceFile[]): string[] {
  const imports = new Map(sources.map((source) => [source.path, importedBy(source)]));
  const search = new Search(imports);
  for (const path of imports.keys()) search.visit(path);
  return search.circles.map((files) => files.join(' → '));
}

function importedBy({ path, imports }: SourceFile): string[] {
  return imports
    .filter(({ specifier }) => specifier.startsWith('.'))
    .map(({ specifier }) => posix.join(posix.dirname(path), specifier));
}

class Search {
  readonly circles: string[][] = [];
  private readonly imports: ReadonlyMap<string, readonly string[]>;
  private readonly order = new Map<string, number>();
  /** Files that have been visited but not yet assigned to a component. */
  private readonly open: string[] = [];

  constructor(imports: ReadonlyMap<string, readonly string[]>) {
    this.imports = imports;
  }

  /** @returns the index of the earliest open file that is reachable from this one */
  visit(path: string): number {
    const known = this.order.get(path);
    if (known !== undefined) return this.open.includes(path) ? known : Infinity;
    const number = this.order.size;
    this.order.set(path, number);
    this.open.push(path);
    let earliest = number;
    for (const next of this.imports.get(path) ?? [])
      if (this.imports.has(next)) earliest = Math.min(earliest, this.visit(next));
    if (earliest === number) {
      const files = this.open.splice(this.open.indexOf(path));
      if (files.length > 1) this.circles.push(files);
    }
    return earliest;
  }
}
