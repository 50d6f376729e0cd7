/** Runs and lessons are JSON. People save it in other encodings, and copy it with the fence that a page or a chat shows around it. */
import { decodeText } from './decodeText.ts';

const BEGINNING_BYTES = 512;
/** No command that could be replayed begins like that, nor does a directive. */
const BEGINNING = /^\s*(?:`{3,}\w*\s+)?(?:(?:\/\/.*[\r\n]|\/\*(?:(?!\*\/)[^])*\*\/)\s*)*\{/;

export async function isJsonFile(file: Blob): Promise<boolean> {
  return BEGINNING.test(await decodeFile(file.slice(0, BEGINNING_BYTES)));
}

/** Whether it is meant as a lesson, and not as a saved run. */
export function isLessonText(json: string): boolean {
  return /"(?:steps|says|opensAtS)"\s*:/.test(json);
}

/** Whether it is meant as a question. A text in a run or a lesson has no unescaped quote, and no line break. */
export function isQuestionText(json: string): boolean {
  return /(?:"question"|(?:^[ \t]*|\{\s?)['“”‘’]?question['“”‘’]?)\s*[:：]\s*["'“”‘’]?\d/m.test(
    json,
  );
}

/** The text without the fence and the comments before it. Their lines stay, empty, so that errors give the right line. */
export async function readJsonFile(file: Blob): Promise<string> {
  const text = await decodeFile(file);
  const fence = /^\s*(?:`{3,}\w*\s+)?/.exec(text)?.[0] ?? '';
  // One comment at a time: a pattern that repeats overflows its stack on millions of them.
  const comment = /\/\/.*[\r\n]\s*/y;
  let start = (comment.lastIndex = fence.length);
  while (comment.test(text)) start = comment.lastIndex;
  if (text[start] !== '{') return text;
  const json = text.slice(0, start).replaceAll(/[^\n]+/g, '') + text.slice(start);
  return fence.includes('```') ? json.replace(/`{3,}\s*$/, '') : json;
}

async function decodeFile(file: Blob): Promise<string> {
  return decodeText(new Uint8Array(await file.arrayBuffer()));
}
