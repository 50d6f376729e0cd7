import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { parseSync } from 'vite';

/** A syntax tree node as the rules see it: a type, a position and arbitrary children. */
export type SyntaxNode = { type: string; start: number; end: number; [field: string]: unknown };

export type ImportFact = {
  /** The import path as written, without a query such as `?url`. */
  specifier: string;
  /**
   * Whether the import has only types and capitalized constants, which the import rules call
   * vocabulary. Tables such as `ProcessState` are included because they replace enums in this
   * project.
   */
  isVocabulary: boolean;
  isNamespace: boolean;
};

/** One source file with its syntax, the way every tidy rule sees it. Paths are relative to the root. */
export type SourceFile = {
  path: string;
  text: string;
  lineCount: number;
  imports: readonly ImportFact[];
  program: SyntaxNode;
};

const ROOT = join(import.meta.dirname, '../../..');
const CODE = /\.(ts|tsx|mts|mjs)$/;

/** Every code file under the folders, in a stable order. Missing folders are skipped. */
export function readSources(folders: readonly string[]): SourceFile[] {
  return listFiles(folders)
    .filter((path) => CODE.test(path))
    .map((path) => parseSource(path, readText(path)));
}

export function listFiles(folders: readonly string[]): string[] {
  return folders
    .filter((folder) => existsSync(join(ROOT, folder)))
    .flatMap(listFolder)
    .toSorted();
}

function listFolder(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (entry.isDirectory() && entry.name !== 'node_modules') return listFolder(path);
    return entry.isFile() ? [path] : [];
  });
}

export function readText(path: string): string {
  return readFileSync(join(ROOT, path), 'utf8');
}

export function parseSource(path: string, text: string): SourceFile {
  const { program, module, errors } = parseSync(path, text);
  if (errors.length > 0) throw new Error(`${path}: ${errors[0]?.message}`);
  const tree = program as unknown as SyntaxNode;
  const imports: ImportFact[] = [];
  const add = (specifier: string, isVocabulary: boolean, isNamespace: boolean): void => {
    imports.push({ specifier: specifier.replace(/\?.*$/, ''), isVocabulary, isNamespace });
  };
  for (const { moduleRequest, entries } of module.staticImports) {
    const isVocabulary =
      entries.length > 0 &&
      entries.every((entry) => entry.isType || /^[A-Z]/.test(entry.importName.name ?? ''));
    const isNamespace = entries.some((entry) => entry.importName.kind === 'NamespaceObject');
    add(moduleRequest.value, isVocabulary, isNamespace);
  }
  for (const entry of module.staticExports.flatMap((statement) => statement.entries)) {
    if (entry.moduleRequest) add(entry.moduleRequest.value, entry.isType, false);
  }
  for (const { moduleRequest } of module.dynamicImports) {
    add(unquote(text.slice(moduleRequest.start, moduleRequest.end)), false, false);
  }
  visit(tree, (node) => {
    const source = node.type === 'TSImportType' ? (node['source'] ?? node['argument']) : undefined;
    if (isNode(source)) add(unquote(text.slice(source.start, source.end)), true, false);
  });
  return { path, text, lineCount: text.split('\n').length - 1, imports, program: tree };
}

/**
 * Calls `onNode` for `node` and each descendant, with its parent and the parent's field that holds
 * it.
 */
export function visit(
  node: SyntaxNode,
  onNode: (node: SyntaxNode, parent: SyntaxNode | undefined, field: string) => void,
  parent?: SyntaxNode,
  field = '',
): void {
  onNode(node, parent, field);
  for (const name in node) {
    const value = node[name];
    if (Array.isArray(value)) {
      for (const child of value as unknown[]) if (isNode(child)) visit(child, onNode, node, name);
    } else if (isNode(value)) visit(value, onNode, node, name);
  }
}

export function isNode(value: unknown): value is SyntaxNode {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value;
}

export function lineOf(file: SourceFile, offset: number): number {
  return file.text.slice(0, offset).split('\n').length;
}

function unquote(literal: string): string {
  return literal.replace(/^\W|\W$/g, '');
}
