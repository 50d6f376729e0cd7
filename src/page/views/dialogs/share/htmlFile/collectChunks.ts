import { must } from '../../../../../model/base/assert.ts';
import type { ChunkEdit, ChunkGraph, ReadAsset } from './FileKit.ts';
import { isLeftOut, type HtmlFilePart } from './fileParts.ts';
import { toBase64 } from './toBase64.ts';

export interface EditedChunk {
  readonly name: string;
  /** The code, split at its links. The odd elements name the imported chunks. */
  readonly pieces: readonly string[];
  /** The binary files to which the code refers, as `data:` URLs. */
  readonly binaries: Readonly<Record<string, string>>;
}

/** Reads and edits the entry chunk and everything that it imports, except the parts that are not listed. */
export function collectChunks(
  { entry, chunks }: ChunkGraph,
  parts: readonly HtmlFilePart[],
  read: ReadAsset,
): Promise<readonly EditedChunk[]> {
  const findChunk = (name: string) => must(chunks[name], 'the kit lists every imported chunk');
  const names = new Set([entry]);
  for (const name of names) {
    const { imports, dynamicImports } = findChunk(name);
    const later = dynamicImports.filter((one) => !isLeftOut(one, parts));
    for (const next of [...imports, ...later]) names.add(next);
  }
  return Promise.all(
    [...names].map(async (name) => {
      const chunk = findChunk(name);
      const binaries: Record<string, string> = {};
      for (const binary of chunk.binaries)
        binaries[binary] = `data:;base64,${await toBase64(await read(binary))}`;
      return { name, pieces: applyEdits(await (await read(name)).text(), chunk.edits), binaries };
    }),
  );
}

function applyEdits(code: string, edits: readonly ChunkEdit[]): readonly string[] {
  const pieces: string[] = [];
  let piece = '';
  let copiedUntil = 0;
  for (const { start, end, text, isLink } of edits) {
    piece += code.slice(copiedUntil, start);
    if (isLink) pieces.push(piece, text);
    piece = isLink ? '' : piece + text;
    copiedUntil = end;
  }
  return [...pieces, piece + code.slice(copiedUntil)];
}
