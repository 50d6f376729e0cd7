/** Reads a configuration file of either kind, or what CONFIG GET answered: what begins with `sentinel` stands in a Sentinel's alone. */
import { confOfAnswer } from './configAnswer.ts';
import type { InputText, SourceLine } from './InputText.ts';
import { readRedisConf, type ConfFile } from './readRedisConf.ts';
import { isSentinelLine } from './sentinelConf/fileLines.ts';
import { readSentinelConf } from './sentinelConf/readSentinelConf.ts';
import type { ServerKnowledge } from './ServerKnowledge.ts';

export function readConf(
  { lines, sourceLines, from }: InputText,
  knowledge: ServerKnowledge,
): Promise<ConfFile> {
  const answer = confOfAnswer(lines);
  return readConfLines(
    answer?.map((text, index) => ({ line: from + index, text })) ?? sourceLines,
    knowledge,
  );
}

/** Directives wherever they stood, by the lines of what was given. */
export function readConfLines(
  lines: readonly SourceLine[],
  knowledge: ServerKnowledge,
): Promise<ConfFile> {
  return lines.some(isSentinelLine)
    ? readSentinelConf(lines, knowledge)
    : readRedisConf(lines, knowledge);
}
