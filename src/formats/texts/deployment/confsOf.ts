/**
 * Merges the command lines and files in one text into one configuration for the servers and one for
 * the Sentinels.
 */
import type { SourceLine } from '../InputText.ts';
import { readConfLines } from '../readConf.ts';
import type { ConfFile } from '../readRedisConf.ts';
import { isSentinelLine } from '../sentinelConf/fileLines.ts';
import type { ServerCommand } from './ServerCommand.ts';
import type { ServerKnowledge } from '../ServerKnowledge.ts';

export async function confsOf(
  knowledge: ServerKnowledge,
  commands: readonly ServerCommand[],
  files: readonly (readonly SourceLine[])[] = [],
): Promise<readonly ConfFile[]> {
  const linesOf = (isSentinel: boolean) =>
    commands.filter((one) => one.isSentinel === isSentinel).flatMap(({ lines }) => lines);
  const isWatching = (lines: readonly SourceLine[]) => lines.some(isSentinelLine);
  const sentinels = [...files.filter(isWatching).flat(), ...linesOf(true)];
  const servers = [...files.filter((lines) => !isWatching(lines)).flat(), ...linesOf(false)];
  // Ignore the Sentinel settings if no master is monitored, because they then have no effect.
  const all = [distinct(servers), isWatching(sentinels) ? distinct(sentinels) : []];
  return Promise.all(
    all.filter((lines) => lines.length > 0).map((lines) => readConfLines(lines, knowledge)),
  );
}

/**
 * Removes the duplicate lines that come from identically configured servers. Otherwise directives
 * that accumulate, such as `save`, would be applied several times.
 */
function distinct(lines: readonly SourceLine[]): readonly SourceLine[] {
  const texts = new Set<string>();
  return lines.filter(({ text }) => {
    const plain = text.trim();
    const isNew = !texts.has(plain);
    texts.add(plain);
    return isNew;
  });
}
