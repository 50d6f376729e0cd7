/** Reads the last stage of a Dockerfile: its base image, files, environment and command. */
import { emptyVolume, type Volume } from '../../shell/Files.ts';
import type { Place, PlacedText } from '../../shell/Origins.ts';
import { baseName, joinPath } from '../../shell/paths.ts';
import type { Budget } from '../Budget.ts';
import type { BuildStep, Variable } from '../container/Container.ts';
import { commandOfImage, imageOf } from '../container/images.ts';
import { interpolate } from './variables.ts';

export interface BuiltImage {
  image: string;
  entrypoint: readonly PlacedText[];
  command: readonly PlacedText[];
  folder: string;
  readonly environment: Map<string, Variable>;
  readonly build: BuildStep[];
}

export function stockImage(image: string, at: Place): BuiltImage {
  const [entrypoint = [], command = []] = commandOfImage(imageOf(image)).map((words) =>
    words.map((text) => ({ text, at })),
  );
  return { image, entrypoint, command, folder: '/data', environment: new Map(), build: [] };
}

/** @param volumeAt opens a file or a folder of the build context */
export function readDockerfile(
  file: PlacedText,
  args: ReadonlyMap<string, Variable>,
  budget: Budget,
  volumeAt: (path: string) => Volume,
): BuiltImage {
  let built = stockImage('', file.at);
  const stages = new Map<string, BuiltImage>();
  const defaults = new Map<string, string>();
  for (const { name, rest, at } of instructionsOf(file)) {
    const lookUp = (one: string) =>
      built.environment.get(one)?.value ?? args.get(one)?.value ?? defaults.get(one);
    budget.spend(20 + rest.length / 4, at);
    const expanded = interpolate(rest, lookUp, () => '', budget);
    const words = expanded.split(/\s+/).filter((word) => !word.startsWith('--'));
    if (name === 'FROM')
      stages.set(
        words[2] ?? '',
        (built = stages.get(words[0] ?? ' ') ?? stockImage(words[0] ?? '', at)),
      );
    else if (name === 'ARG') for (const [key, value] of pairsIn(expanded)) defaults.set(key, value);
    else if (name === 'ENV')
      for (const [key, value] of pairsIn(expanded)) built.environment.set(key, { value, at });
    else if (name === 'WORKDIR') built.folder = joinPath(built.folder, expanded);
    else if (name === 'RUN')
      built.build.push({
        run: argvOf(rest.replace(/^(?:--\S+\s+)+/, '')),
        folder: built.folder,
        at,
      });
    else if (name === 'CMD') built.command = argvOf(rest).map((text) => ({ text, at }));
    else if (name === 'ENTRYPOINT')
      setEntrypoint(
        built,
        argvOf(rest).map((text) => ({ text, at })),
        file,
      );
    else if (name === 'COPY' || name === 'ADD') {
      const open = /--from=/.test(rest) ? (path: string) => emptyVolume(path, 'partial') : volumeAt;
      built.build.push(...copies(listIn(expanded) ?? words, built.folder, open));
    }
  }
  return built;
}

/** An ENTRYPOINT discards the command of the base image, but not the file's own CMD. */
function setEntrypoint(
  built: BuiltImage,
  words: readonly PlacedText[],
  { text }: PlacedText,
): void {
  built.entrypoint = words;
  if (!/^[ \t]*CMD\s/im.test(text)) built.command = [];
}

function instructionsOf({
  text,
  at,
}: PlacedText): readonly { name: string; rest: string; at: Place }[] {
  const found: { name: string; parts: string[]; at: Place }[] = [];
  let isContinued = false;
  for (const [index, line] of text.split('\n').entries()) {
    const [, name = '', rest = ''] = /^(\w+)\s+(?!\s)(.*)$/s.exec(line.trim()) ?? [];
    if (/^\s*(?:#|$)/.test(line)) continue;
    if (!isContinued)
      found.push({ name: name.toUpperCase(), parts: [], at: { ...at, line: index + 1 } });
    const part: string = isContinued ? line.trimEnd() : rest;
    isContinued = part.endsWith('\\');
    found.at(-1)?.parts.push(isContinued ? part.slice(0, -1) : part);
  }
  return found.map(({ parts, ...one }) => ({ ...one, rest: parts.join('') }));
}

function pairsIn(text: string): readonly (readonly [string, string])[] {
  const unquoted = (value: string): string => value.replace(/^(["'])(.*)\1$/, '$2');
  const [, name, value = ''] = /^(\w+)\s+(?!\s)(.*)$/.exec(text) ?? [];
  if (name !== undefined) return [[name, unquoted(value)]];
  return [...text.matchAll(/\b(\w+)=("[^"]*"|'[^']*'|\S*)/g)].map(([, key = '', one = '']) => [
    key,
    unquoted(one),
  ]);
}

function listIn(text: string): readonly string[] | null {
  try {
    const list: unknown = JSON.parse(text);
    return Array.isArray(list) ? list.map(String) : null;
  } catch {
    return null;
  }
}

function argvOf(text: string): readonly string[] {
  return listIn(text) ?? ['sh', '-c', text];
}

/** A copied folder is mounted, which hides nothing that matters, because the image's own files are not known. */
function copies(
  words: readonly string[],
  folder: string,
  volumeAt: (path: string) => Volume,
): readonly BuildStep[] {
  const target = words.at(-1) ?? '';
  const sources = words.slice(0, -1);
  return sources.map((source) => {
    const start = source.lastIndexOf('/') + 1;
    const volume = volumeAt(source.includes('*', start) ? source.slice(0, start) : source);
    const isFile = volume.fileAt('') !== null || (/\.\w+$/.test(source) && !source.includes('*'));
    const isToFolder =
      sources.length > 1 || /[/.]$|(?:^|\/)(?:bin|etc|data|tmp|redis|opt)$/.test(target);
    const path = joinPath(folder, isFile && isToFolder ? `${target}/${baseName(source)}` : target);
    return {
      copy: { path, volume: { ...volume, contents: isFile ? volume.contents : 'complete' } },
    };
  });
}
