/**
 * The only inline script of an HTML file. It unpacks the file's archive and starts the page from it.
 * `tools/vite/createFileKit.ts` compiles this module alone, so it may import only types.
 */
import type { FileArchive, HtmlFile } from '../../store/htmlFile.ts';

async function unpack(base64: string): Promise<FileArchive> {
  const { body } = await fetch(`data:;base64,${base64}`);
  return new Response(body?.pipeThrough(new DecompressionStream('gzip'))).json();
}

function scriptUrl(code: string): string {
  return URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
}

/** Browsers give all local files one storage, and give a sandboxed frame none. */
function storageInMemory(): Storage {
  const items = new Map<string, string>();
  return {
    get length() {
      return items.size;
    },
    key: (at) => [...items.keys()][at] ?? null,
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
    clear: () => items.clear(),
  };
}

function start({ styles, entry, modules, worker, ...settings }: FileArchive): Promise<unknown> {
  const urls = new Map<string, string>();
  const urlOf = (name: string): string => {
    const pieces = modules[name];
    if (pieces === undefined) throw new Error(`This file does not include ${name}.`);
    const url =
      urls.get(name) ?? scriptUrl(pieces.map((one, at) => (at % 2 ? urlOf(one) : one)).join(''));
    urls.set(name, url);
    return url;
  };
  const load = async (name: string): Promise<unknown> => import(urlOf(name));
  const slotscopeFile: HtmlFile = { ...settings, workerUrl: scriptUrl(worker), load };
  Object.assign(globalThis, { slotscopeFile });
  for (const name of ['localStorage', 'sessionStorage'])
    Object.defineProperty(globalThis, name, { value: storageInMemory() });
  document.head.prepend(Object.assign(document.createElement('style'), { textContent: styles }));
  return load(entry);
}

void unpack(document.getElementById('archive')?.textContent ?? '').then(start);
