/** Finds out what a text says of a deployment, whatever kind of text it is. */
import type { InputText } from './InputText.ts';
import { isTraffic } from './isTraffic.ts';
import { KINDS } from './kinds.ts';
import { readConfLines } from './readConf.ts';
import { textsIn } from './textsIn.ts';
import type { TextReading } from './TextReading.ts';
import type { ServerKnowledge } from './ServerKnowledge.ts';

/**
 * A ticket may hold several, each between fences; what says nothing beside them is passed over.
 *
 * @returns none where nothing marks the text: it may be commands, or anything
 */
export async function readTexts(
  given: string,
  knowledge: ServerKnowledge,
): Promise<readonly TextReading[]> {
  const texts = textsIn(given);
  const told: TextReading[] = [];
  for (const text of texts) {
    const found = await readText(text, knowledge);
    if (found !== null) told.push(found);
  }
  return told;
}

/** Reads a text as commands to replay, which nothing marks. */
export function readCommands(given: string): TextReading {
  const texts = textsIn(given);
  const [only] = texts;
  const isOne = only !== undefined && texts.length === 1;
  return { kind: 'traffic', traffic: isOne ? only.lines.join('\n') : given };
}

/** Reads a text as the lines of a configuration file, each of which is then told whether it is known. */
export async function readDirectives(
  given: string,
  knowledge: ServerKnowledge,
): Promise<TextReading> {
  const lines = textsIn(given).flatMap(({ sourceLines }) => sourceLines);
  return { kind: 'conf', confs: [await readConfLines(lines, knowledge)] };
}

export async function readUnmarked(
  given: string,
  knowledge: ServerKnowledge,
): Promise<TextReading> {
  const told = readCommands(given);
  return (await isTraffic(told.traffic ?? '', knowledge)) ? told : { kind: 'unknown' };
}

/** Null: nothing marks it. */
async function readText(text: InputText, knowledge: ServerKnowledge): Promise<TextReading | null> {
  for (const { name, isLike, read } of KINDS) {
    const found = isLike(text) ? await read(text, knowledge) : null;
    if (found !== null) return { kind: name, ...found };
  }
  return null;
}
