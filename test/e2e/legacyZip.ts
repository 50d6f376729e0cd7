import { writeFileSync } from 'node:fs';
import { TextReader, Uint8ArrayWriter, ZipWriter } from '@zip.js/zip.js';
import { toByteArray } from '../../src/model/base/utf8.ts';

/** Writes each character of a name as one byte, and does not state an encoding, as Windows does. */
export async function writeLegacyZip(
  path: string,
  files: Readonly<Record<string, string>>,
): Promise<void> {
  const options = { level: 0, useUnicodeFileNames: false, encodeText: toByteArray };
  const writer = new ZipWriter(new Uint8ArrayWriter(), options);
  for (const [name, text] of Object.entries(files)) await writer.add(name, new TextReader(text));
  writeFileSync(path, await writer.close());
}
