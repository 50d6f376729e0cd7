/** Reads the sources that are files, folders or standard input. */
import { createReadStream, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { binaryKind, type BinaryKind } from '../../formats/binaryKind.ts';
import { decodeText } from '../../formats/decodeText.ts';
import { readTexts } from '../../formats/texts/readTexts.ts';
import type { KindName, TextReading } from '../../formats/texts/TextReading.ts';
import { REPLAY_BYTES_MAX } from '../../protocol/limits.ts';
import { hidePasswords } from '../arguments.mjs';
import { ENGINE_KNOWLEDGE } from './engineKnowledge.ts';
import { InputError } from './InputError.ts';
import { listNames, type Sources } from './Sources.ts';

const FILES_MAX = 1_000;
/** In a folder, documents and source code are skipped, because they often quote other deployments. */
const READABLE = /^[^.]+$|\.(?:conf|cfg|ya?ml|json|txt|out|sh|log(?:\.\d+)?)$/i;
const DATA_FILE = /\.(?:rdb|aof|manifest)$/i;
const SKIPPED = /^\.|^node_modules$/;

const DATA =
  'a Redis or Valkey data file (a dump or an append-only file), which describes no deployment';
const COMPRESSED = 'compressed. Extract it first';
const BINARIES: Readonly<Record<BinaryKind, string>> = {
  redis: DATA,
  packed: COMPRESSED,
  zip: COMPRESSED,
  document: 'a picture or a document. Save its content as plain text',
  binary: 'not a text file',
};
const EXPECTED =
  'Provide a server’s address, CLUSTER NODES or INFO output, a redis.conf, a sentinel.conf, a Compose, Kubernetes or Helm file, or a log';
const USELESS: ReadonlySet<KindName> = new Set(['traffic', 'answer']);

/** @returns the names of the texts that were understood */
export async function readPath(path: string, sources: Sources): Promise<readonly string[]> {
  if (path !== '-' && isFolder(path)) return readFolder(path, sources);
  const name = path === '-' ? 'standard input' : path;
  const read = await readStream(name, path === '-' ? process.stdin : createReadStream(path));
  if (typeof read === 'string') throw new InputError(`${name} is ${read}.`);
  sources.add(name, read);
  return [name];
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch (thrown) {
    // A mistyped address is taken for a file's name, and may contain a password.
    const name = hidePasswords(path, [path]).replace(/^.*@/s, '***@');
    const hint = /:\d+(?:,|$)/.test(name) ? ' The address of a server begins with redis://.' : '';
    throw new InputError(`${name} cannot be read: ${reasonOf(thrown)}.${hint}`);
  }
}

/** Returns a file system error without the code and the path that Node puts around it. */
function reasonOf(thrown: unknown): string {
  const { message } = thrown as Error;
  return /^[A-Z]+: ([^,]+)/.exec(message)?.[1] ?? message;
}

async function readFolder(folder: string, sources: Sources): Promise<readonly string[]> {
  const all = filesIn(folder, []);
  const understood: string[] = [];
  for (const { name, path } of all) {
    const read = READABLE.test(name) ? await readStream(path, createReadStream(path)) : '';
    if (typeof read === 'string') continue;
    sources.add(path, read);
    understood.push(path);
  }
  const skipped = all.map(({ path }) => path).filter((path) => !understood.includes(path));
  if (understood.length === 0 && skipped.some((path) => DATA_FILE.test(path)))
    throw new InputError(`${skipped.find((path) => DATA_FILE.test(path))} is ${DATA}.`);
  if (understood.length === 0)
    throw new InputError(`no file in ${folder} was recognized. ${EXPECTED}.`);
  if (skipped.length > 0)
    sources.notes.push(
      `These files were skipped, because they are too large or were not recognized: ${listNames(skipped)}.`,
    );
  return understood;
}

interface Entry {
  readonly name: string;
  readonly path: string;
}

/** Follows links to files, as in a mounted ConfigMap, but not links to folders, which may form a cycle. */
function filesIn(folder: string, found: Entry[]): readonly Entry[] {
  const entries = readdirSync(folder, { withFileTypes: true });
  for (const entry of entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    const { name } = entry;
    const path = join(folder, name);
    if (SKIPPED.test(name)) continue;
    if (entry.isDirectory()) filesIn(path, found);
    else if (statSync(path, { throwIfNoEntry: false })?.isFile()) found.push({ name, path });
    if (found.length > FILES_MAX)
      throw new InputError(
        `a folder may contain at most ${FILES_MAX} files. Name the files instead.`,
      );
  }
  return found;
}

/** Returns the readings of a text, or what the content is if it cannot be used. */
async function readStream(
  name: string,
  stream: Readable,
): Promise<readonly TextReading[] | string> {
  const bytes = await firstBytes(stream).catch((thrown: unknown) => {
    throw new InputError(`${name} cannot be read: ${reasonOf(thrown)}.`);
  });
  const binary = await binaryKind(new Blob([bytes]));
  if (binary !== null) return BINARIES[binary];
  if (bytes.length > REPLAY_BYTES_MAX)
    return `larger than ${REPLAY_BYTES_MAX / 2 ** 20} MB. For a log, pass its end, for example with tail`;
  const text = decodeText(bytes);
  if (text.trim() === '') return 'empty';
  const readings = await readTexts(text, ENGINE_KNOWLEDGE);
  const bad = readings.find(({ badLine }) => badLine !== undefined)?.badLine;
  if (bad !== undefined)
    throw new InputError(`line ${bad.line} of ${name} is not valid CLUSTER NODES output.`);
  const useful = readings.filter(({ kind }) => !USELESS.has(kind));
  return useful.length > 0 ? useful : `not a text that describes a deployment. ${EXPECTED}`;
}

/** Stops reading as soon as the size limit is exceeded. */
async function firstBytes(stream: Readable): Promise<Uint8Array<ArrayBuffer>> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    chunks.push(chunk);
    size += chunk.length;
    if (size > REPLAY_BYTES_MAX) break;
  }
  return Uint8Array.from(Buffer.concat(chunks));
}
