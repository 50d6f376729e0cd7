/**
 * Repairs a link in which a mail program inserted white space, or to which a chat app appended
 * Markdown's `_`. The link's own checksum or syntax decides which characters belong to its data.
 */
import type { Result } from '../../../model/base/Result.ts';
import { readAssignmentLink } from '../../../model/formats/homework/Assignment.ts';
import { readQuestionLink } from '../../../model/formats/questions/questionLink.ts';
import { inflateJsonLink } from '../../../model/formats/runs/link.ts';
import { readPairLink } from '../../../model/formats/runs/pairLink.ts';
import { streamCodec } from '../../../model/formats/runs/streamCodec.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';

/** The most words of the surrounding sentence that may follow a link that was also wrapped. */
const TRAILING_WORDS_MAX = 20;
const ENDINGS = [/_{3}$/, /[_-]{2}$/, /[_-]$/];

/**
 * @param link a link that holds data, as `normalizeAddress` returns it
 * @returns the given link if no repair makes it readable
 */
export async function repairLink(link: string): Promise<string> {
  const [, data = '', rest = ''] = /^((?:[\w.-]|%20)*)(.*)$/s.exec(link) ?? [];
  for (const candidate of listCandidates(data.split('%20'))) {
    const read = await readLink(candidate);
    if (read.ok || read.error.code !== 'linkDamaged') return candidate + rest;
  }
  return link;
}

function listCandidates(parts: readonly string[]): ReadonlySet<string> {
  const counts = [...parts.keys()].slice(-TRAILING_WORDS_MAX - 1).toReversed();
  return new Set(
    [...counts, 0].flatMap((last) => {
      const joined = parts
        .slice(0, last + 1)
        .join('')
        .replace(/\.{1,3}$/, '');
      return [
        ...ENDINGS.filter((ending) => ending.test(joined)).map((ending) =>
          joined.replace(ending, ''),
        ),
        joined,
      ];
    }),
  );
}

async function readLink(link: string): Promise<Result<unknown, RequestError>> {
  if (link.startsWith('ask.')) return readQuestionLink(link);
  if (link.startsWith('hw')) return readAssignmentLink(link);
  if (/^(?:vs|test)/.test(link)) return readPairLink(link.replace(/^test\.[\w-]*\./, ''));
  return new Promise((resolve) => inflateJsonLink(link, streamCodec, resolve));
}
