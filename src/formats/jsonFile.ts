/** Runs and lessons are JSON. People save it in other encodings, and copy it with the fence that a page or a chat shows around it. */
import { decodeText } from './decodeText.ts';

const BEGINNING_BYTES = 512;
/** No command that could be replayed begins like that, nor does a directive. */
const BEGINNING = /^\s*(?:`{3,}\w*\s+)?(?:\/\/.*[\r\n]\s*)*\{/;

export async function isJsonFile(file: Blob): Promise<boolean> {
  return BEGINNING.test(await decodeFile(file.slice(0, BEGINNING_BYTES)));
}

/** Whether it is meant as a lesson, and not as a saved run. */
export function isLessonText(json: string): boolean {
  return /"(?:steps|says|opensAtS)"\s*:/.test(json);
}

export async function readJsonFile(file: Blob): Promise<string> {
  const text = await decodeFile(file);
  const before = BEFORE.exec(text)?.[0] ?? '';
  const json = text.slice(before.length);
  return before.includes('```') ? json.replace(/`{3,}\s*$/, '') : json;
}

/** The opening fence, and comments, which JSON does not have. */
const BEFORE = /^\s*(?:`{3,}\w*\s+)?(?:\/\/.*[\r\n]\s*)*(?=\{)/;

async function decodeFile(file: Blob): Promise<string> {
  return decodeText(new Uint8Array(await file.arrayBuffer()));
}
