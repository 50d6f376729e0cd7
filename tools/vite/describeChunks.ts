/** Parses built chunks, to list their imports and the edits that let them run inside an HTML file. */
import { posix } from 'node:path';
import { parseSync } from 'vite';
import type {
  ChunkEdit,
  ChunkGraph,
  KitChunk,
} from '../../src/page/views/dialogs/share/htmlFile/FileKit.ts';

type ModuleRecord = ReturnType<typeof parseSync>['module'];
/** The page's chunks remain modules, and each of the worker's becomes the body of a function. */
type ChunkForm = 'module' | 'function';

interface Assets {
  readonly read: (name: string) => string;
  /** The names of the fonts and of the WebAssembly code. */
  readonly binaries: readonly string[];
}

export function describeChunks(entry: string, form: ChunkForm, assets: Assets): ChunkGraph {
  const chunks: Record<string, KitChunk> = {};
  const names = new Set([entry]);
  for (const name of names) {
    const chunk = describeChunk(name, form, assets);
    chunks[name] = chunk;
    for (const next of [...chunk.imports, ...chunk.dynamicImports]) names.add(next);
  }
  return { entry, chunks };
}

function describeChunk(name: string, form: ChunkForm, assets: Assets): KitChunk {
  const code = assets.read(name);
  const { module } = parseSync(name, code);
  const dynamic = module.dynamicImports.flatMap(({ start, end, moduleRequest }) => {
    const specifier = code.slice(moduleRequest.start + 1, moduleRequest.end - 1);
    return specifier.startsWith('./') ? [{ start, end, chunk: posix.basename(specifier) }] : [];
  });
  const load = form === 'module' ? 'slotscopeFile.load' : '$import';
  const binaries = assets.binaries.filter((binary) => code.includes(binary));
  const links = findLinks(module);
  const edits = [
    ...(form === 'module' ? links : toFunctionBody(module, code)),
    ...dynamic.map(({ start, end, chunk }) => ({ start, end, text: `${load}("${chunk}")` })),
    ...binaries.flatMap((binary) => embedBinary(code, binary)),
  ];
  return {
    imports: [...new Set(links.map(({ text }) => text))],
    dynamicImports: [...new Set(dynamic.map(({ chunk }) => chunk))],
    binaries,
    edits: edits.toSorted((one, other) => one.start - other.start),
  };
}

/** Finds the specifiers of the static imports and re-exports, without their quotes. */
function findLinks({ staticImports, staticExports }: ModuleRecord): ChunkEdit[] {
  const requests = [...staticImports, ...staticExports.flatMap(({ entries }) => entries)].flatMap(
    ({ moduleRequest }) => moduleRequest ?? [],
  );
  return [...new Map(requests.map((request) => [request.start, request])).values()].map(
    ({ start, end, value }) => ({
      start: start + 1,
      end: end - 1,
      text: posix.basename(value),
      isLink: true,
    }),
  );
}

/** Replaces each string literal that has the file's name. */
function embedBinary(code: string, binary: string): ChunkEdit[] {
  const edits: ChunkEdit[] = [];
  for (let at = code.indexOf(binary); at >= 0; at = code.indexOf(binary, at + 1))
    edits.push({ start: at - 1, end: at + binary.length + 1, text: `$binaries["${binary}"]` });
  return edits;
}

/** An import becomes a copy of the value, so the worker's code must not use `export let`. */
function toFunctionBody(module: ModuleRecord, code: string): ChunkEdit[] {
  const required = (specifier: string): string => `$require("${posix.basename(specifier)}")`;
  const imports = module.staticImports.map(({ start, end, moduleRequest, entries }) => {
    const names = entries.map(
      ({ importName, localName }) => `${importName.name ?? 'default'}:${localName.value}`,
    );
    return { start, end, text: `const{${names.join()}}=${required(moduleRequest.value)};` };
  });
  const exported = module.staticExports
    .flatMap(({ entries }) => entries)
    .map(({ exportName, localName, importName, moduleRequest }) => {
      const value = moduleRequest
        ? `${required(moduleRequest.value)}.${importName.name}`
        : localName.name;
      return `${exportName.name}:${value}`;
    });
  return [
    ...imports,
    ...findExportStatements(module, code),
    ...module.importMetas.map(({ start, end }) => ({ start, end, text: '({url:location.href})' })),
    { start: code.length, end: code.length, text: `\nreturn{${exported.join()}};` },
  ];
}

function findExportStatements(
  { staticImports, staticExports }: ModuleRecord,
  code: string,
): ChunkEdit[] {
  const ends = new Map<number, number>();
  for (const { start, end, entries } of staticExports) {
    // The parser attributes the export of an imported name to the import statement.
    if (!staticImports.some((statement) => statement.start === start)) ends.set(start, end);
    else
      for (const entry of entries) {
        const keyword = code.lastIndexOf('export', code.lastIndexOf('{', entry.start));
        ends.set(keyword, code.indexOf('}', entry.end) + 1);
      }
  }
  return [...ends].map(([start, end]) => ({ start, end, text: ';' }));
}
