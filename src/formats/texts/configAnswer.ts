/**
 * Reads an answer of CONFIG GET: all that people have of the settings of a server whose files they do not see.
 * redis-cli numbers names and values in a terminal; into a file it writes them below each other.
 */
import { isRedisConf } from './isRedisConf.ts';
import { quoteArgument } from '../../base/splitWords.ts';

/** The call that was copied with it. */
const CALL = /^\s*$|\bredis-cli\b|\bconfig +get\b/i;
/** The prompt below it. */
const END = /^\s*$|[$#%>]\s*$/;
const NUMBERED = /^ *\d+\) (".*")$/;
/** RESP3: `1# "hz" => "10"`. */
const MAPPED = /^ *\d+# "([^"]*)" => (".*")$/;
const NAME = /^[a-z][\w-]*$/;

/** Whether settings stand there, in either form. */
export function holdsConf(lines: readonly string[]): boolean {
  return isRedisConf(lines) || confOfAnswer(lines) !== null;
}

/** @returns it as a redis.conf, each directive in the line of its name; null = it is something else */
export function confOfAnswer(lines: readonly string[]): readonly string[] | null {
  const from = lines.findIndex((line) => !CALL.test(line));
  if (from < 0) return null;
  const rest = lines.slice(from).map((line) => line.trimEnd());
  const found = MAPPED.test(rest[0] ?? '') ? mapped(rest) : (numbered(rest) ?? bare(rest));
  if (found === null || !isRedisConf(found)) return null;
  return [...lines.slice(0, from).map(() => ''), ...found];
}

function mapped(lines: readonly string[]): readonly string[] | null {
  if (!lines.every((line) => MAPPED.test(line) || END.test(line))) return null;
  return lines.map((line) => MAPPED.exec(line)?.slice(1).join(' ') ?? '');
}

function numbered(lines: readonly string[]): readonly string[] | null {
  const words = lines.map((line) => NUMBERED.exec(line)?.[1]);
  if (!lines.every((line, at) => words[at] !== undefined || END.test(line))) return null;
  return inPairs(words.map((word) => word ?? '')).map((line) => line.replace(/^"(.*?)"/, '$1'));
}

/** An empty value is an empty line, so every second line has to be a name; the last value may be gone. */
function bare(lines: readonly string[]): readonly string[] | null {
  const end = lines.findLastIndex((line) => line !== '') + 1;
  if (!lines.every((line, at) => at % 2 > 0 || at >= end || NAME.test(line))) return null;
  return inPairs(lines.map((line, at) => (at % 2 > 0 ? quoteArgument(line) : line)));
}

function inPairs(words: readonly string[]): readonly string[] {
  return words.map((word, at) =>
    at % 2 > 0 || word === '' ? '' : `${word} ${words[at + 1] ?? '""'}`,
  );
}
