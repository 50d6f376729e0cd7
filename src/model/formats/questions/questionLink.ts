/** Reads and writes an experiment definition as a link, which holds the JSON of its file. */
import { fromBase64Url, toBase64Url } from '../../base/base64.ts';
import { fail, type Result } from '../../base/Result.ts';
import type { RequestError } from '../../protocol/messages.ts';
import type { Question } from './Question.ts';
import { packQuestion, readQuestionFile } from './questionFile.ts';

const LINK_START = 'ask.';
/**
 * Maximum length of an experiment's link. The limit exists because chat applications truncate
 * longer links.
 */
const LINK_CHARS_MAX = 64_000;

/** Returns the URL fragment, or null if the experiment definition is too long for a link. */
export function writeQuestionLink(question: Question): string | null {
  const bytes = new TextEncoder().encode(JSON.stringify(packQuestion(question)));
  return bytes.length * 4 > LINK_CHARS_MAX * 3 ? null : LINK_START + toBase64Url(bytes);
}

/**
 * @param address the URL fragment, possibly followed by punctuation from the surrounding sentence
 */
export function readQuestionLink(address: string): Result<Question, RequestError> {
  const [, data = ''] = /^ask\.([\w-]+)/.exec(address.slice(0, 2 * LINK_CHARS_MAX)) ?? [];
  const read = readQuestionFile(new TextDecoder().decode(fromBase64Url(data) ?? undefined));
  if (read.ok || read.error.code !== 'noJson') return read;
  const reason = 'it is truncated';
  return fail({ code: 'linkDamaged', text: `The link is damaged: ${reason}.`, params: { reason } });
}
