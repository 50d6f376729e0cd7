/**
 * Reads a redis.conf, a sentinel.conf or a CONFIG GET reply. A line that starts with `sentinel`
 * identifies a sentinel.conf.
 */
import { confOfAnswer } from './configAnswer.ts';
import type { InputText, SourceLine } from './InputText.ts';
import { readRedisConf, type ConfFile } from './readRedisConf.ts';
import { isSentinelLine } from './sentinelConf/fileLines.ts';
import { readSentinelConf } from './sentinelConf/readSentinelConf.ts';
import type { ServerKnowledge } from './ServerKnowledge.ts';

export async function readConf(
  { lines, sourceLines, from }: InputText,
  knowledge: ServerKnowledge,
): Promise<ConfFile> {
  const answer = confOfAnswer(lines);
  if (answer === null) return readConfLines(sourceLines, knowledge);
  const numbered = answer.map((text, index) => ({ line: from + index, text }));
  return { ...(await readConfLines(numbered, knowledge)), isReply: true };
}

/** Reads directives from any source, keeping their line numbers in the original input. */
export function readConfLines(
  lines: readonly SourceLine[],
  knowledge: ServerKnowledge,
): Promise<ConfFile> {
  return lines.some(isSentinelLine)
    ? readSentinelConf(lines, knowledge)
    : readRedisConf(lines, knowledge);
}
