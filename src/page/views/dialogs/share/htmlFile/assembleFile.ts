import type { FileArchive, HtmlFileSettings } from '../../../../store/htmlFile.ts';
import { collectChunks } from './collectChunks.ts';
import { toPageModules, toWorkerScript } from './convertChunks.ts';
import type { FileKit, ReadAsset } from './FileKit.ts';
import type { HtmlFilePart } from './fileParts.ts';
import { toBase64 } from './toBase64.ts';
import { writeDocument, type FileTexts } from './writeDocument.ts';

export interface FilePlan {
  readonly settings: HtmlFileSettings;
  readonly parts: readonly HtmlFilePart[];
  readonly texts: FileTexts;
}

/** Returns the text of an HTML file that holds the page, the engine and a lesson or a run. */
export async function assembleFile(
  { settings, parts, texts }: FilePlan,
  kit: FileKit,
  read: ReadAsset,
): Promise<string> {
  const [page, worker, styles] = await Promise.all([
    collectChunks(kit.page, parts, read),
    collectChunks(kit.worker, parts, read),
    Promise.all(kit.styles.map(async (name) => (await read(name)).text())),
  ]);
  const archive: FileArchive = {
    ...settings,
    styles: styles.join('\n'),
    entry: kit.page.entry,
    modules: toPageModules(page),
    worker: toWorkerScript(worker, kit.worker.entry),
  };
  const packed = new Blob([JSON.stringify(archive)])
    .stream()
    .pipeThrough(new CompressionStream('gzip'));
  const base64 = await toBase64(await new Response(packed).blob());
  return writeDocument(kit, settings.language, texts, base64);
}
