/**
 * Encodes a run as a URL fragment.
 *
 * The format is `s2.<check>.<data>`: the format version, a checksum (raw deflate has none), and
 * base64url of the deflated JSON. `s1` links must remain readable forever. Trailing characters from
 * the surrounding sentence or an email client are ignored.
 */
import { fnv1a } from '../../base/fnv.ts';
import { fail, ok, type Result } from '../../base/Result.ts';
import type { RequestError } from '../../protocol/messages.ts';
import type { Codec } from './Codec.ts';
import { fromBase64Url, toBase64Url } from '../../base/base64.ts';
import {
  laterVersion,
  packRun,
  readPackedRun,
  type OpenedRun,
  type RunReader,
  type SharedRun,
} from './packedRun.ts';

/** A kind of link that holds compressed JSON. It begins with the prefix and the format's number. */
interface LinkForm {
  readonly prefix: string;
  readonly format: number;
  readonly content: 'run' | 'lesson' | 'assignment' | 'figure';
}

const RUN_FORM: LinkForm = { prefix: 's', format: 2, content: 'run' };
/** Maximum length of a link. Chat applications and address bars truncate longer links. */
export const LINK_CHARS_MAX = 64_000;
/**
 * Maximum decompressed size of a link, which guards against decompression bombs. It is twice the
 * traffic that the bridge records, because repetitive traffic compresses into a short link.
 */
export const LINK_INFLATED_BYTES_MAX = 16 * 2 ** 20;

const INFLATED_MIB_MAX = LINK_INFLATED_BYTES_MAX / 2 ** 20;
const EXPANDS_TOO_FAR: RequestError = {
  code: 'linkTooLarge',
  text: `The link's data exceeds the limit of ${INFLATED_MIB_MAX} MiB when it is decompressed.`,
  params: { max: INFLATED_MIB_MAX },
};

/** The URL at which `npx slotscope` serves the web UI, unless that port is taken. */
export const OWN_PAGE = 'http://127.0.0.1:4173/';

/** Returns the URL that opens an encoded run in the page at `page`. */
export function linkOnPage(page: string, link: string): string {
  return `${page.replace(/#.*/s, '')}#${link}`;
}

export function encodeLink(
  run: SharedRun,
  codec: Pick<Codec, 'deflate'>,
  done: (link: Result<string, RequestError>) => void,
): void {
  encodeJsonLink(RUN_FORM, JSON.stringify(packRun(run)), codec, done);
}

export function decodeLink(
  link: unknown,
  codec: Codec,
  reader: RunReader,
  done: (run: Result<OpenedRun, RequestError>) => void,
): void {
  if (typeof link !== 'string') return done(fail(damaged('it is not a string')));
  decodeJsonLink(RUN_FORM, link, codec, (read) =>
    done(
      read.ok
        ? readPackedRun(parseJson(read.value.json), read.value.format === 1 ? 1 : 2, reader)
        : read,
    ),
  );
}

export function encodeJsonLink(
  { prefix, format, content }: LinkForm,
  text: string,
  codec: Pick<Codec, 'deflate'>,
  done: (link: Result<string, RequestError>) => void,
): void {
  const json = asciiJson(text);
  if (json.length > LINK_INFLATED_BYTES_MAX) return done(fail(tooLarge(content, json.length)));
  codec.deflate(toAsciiBytes(json), (bytes) => {
    const link = `${prefix}${format}.${checksum(json)}.${toBase64Url(bytes)}`;
    done(link.length <= LINK_CHARS_MAX ? ok(link) : fail(tooLong(content, link.length)));
  });
}

export function decodeJsonLink(
  form: LinkForm,
  link: string,
  codec: Pick<Codec, 'inflate'>,
  done: (read: Result<{ readonly json: string; readonly format: number }, RequestError>) => void,
): void {
  if (link.length > LINK_CHARS_MAX) return done(fail(tooLong(form.content, link.length)));
  const [, prefix, digits] = /^([a-z]+)(\d{1,9})\./.exec(link) ?? [];
  const format = prefix === form.prefix ? Number(digits) : 0;
  if (format > form.format) return done(fail(laterVersion('format', format)));
  if (format === 0) return done(fail(damaged('it is not a Slotscope link')));
  inflateJsonLink(link, codec, (json) => done(json.ok ? ok({ json: json.value, format }) : json));
}

/** Decompresses a link's JSON and verifies its checksum, whatever the link's prefix is. */
export function inflateJsonLink(
  link: string,
  codec: Pick<Codec, 'inflate'>,
  done: (json: Result<string, RequestError>) => void,
): void {
  const [, check, data] = /^\w+\.(\w+)\.([\w-]+)/.exec(link) ?? [];
  const bytes = data === undefined ? null : fromBase64Url(data);
  if (bytes === null) return done(fail(damaged('it is not a Slotscope link')));
  codec.inflate(bytes, LINK_INFLATED_BYTES_MAX, (inflated) => {
    if (inflated === 'tooLarge') return done(fail(EXPANDS_TOO_FAR));
    if (inflated === 'corrupt') return done(fail(damaged('its data cannot be decompressed')));
    const json = fromAsciiBytes(inflated);
    if (checksum(json) !== check) return done(fail(damaged('its checksum does not match')));
    done(ok(json));
  });
}

export function parseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return null;
  }
}

/** Escapes all non-ASCII characters of a JSON text that has one line. */
function asciiJson(json: string): string {
  return json.replace(
    /[^\x20-\x7e]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

function toAsciiBytes(text: string): Uint8Array {
  return Uint8Array.from(text, (char) => char.charCodeAt(0));
}

function fromAsciiBytes(bytes: Uint8Array): string {
  let text = '';
  for (let i = 0; i < bytes.length; i += 8_192)
    text += String.fromCharCode(...bytes.subarray(i, i + 8_192));
  return text;
}

function checksum(json: string): string {
  return fnv1a(json).toString(36);
}

export function damaged(reason: string): RequestError {
  return { code: 'linkDamaged', text: `The link is damaged: ${reason}.`, params: { reason } };
}

export function tooLong(content: LinkForm['content'], length: number): RequestError {
  const text = `This ${content} is too long for a link: it needs ${length} characters, but the limit is ${LINK_CHARS_MAX}.`;
  return {
    code: 'linkTooLong',
    text,
    params: { length, max: LINK_CHARS_MAX },
  };
}

function tooLarge(content: LinkForm['content'], length: number): RequestError {
  const max = LINK_INFLATED_BYTES_MAX;
  const text = `This ${content} is too large for a link: it has ${length} bytes before compression, but the limit is ${max}.`;
  return {
    code: 'linkTooLong',
    text,
    params: { length, max },
  };
}
