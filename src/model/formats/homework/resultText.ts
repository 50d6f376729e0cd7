/**
 * Writes a result as one line of text, and reads its data. Every released version must remain
 * readable. `findResults.ts` finds such lines in emails and spreadsheets.
 */
import { fail, ok, type Result } from '../../base/Result.ts';
import { ENGINE_VERSION } from '../../protocol/RunSetup.ts';
import type { Inflated } from '../runs/Codec.ts';
import { parseJson } from '../runs/link.ts';
import { streamCodec } from '../runs/streamCodec.ts';
import { BEGIN, END, LABEL, MARK, type FoundResult } from './findResults.ts';
import { seal, unseal } from './sealed.ts';
import { checkResult, type StudentResult } from './StudentResult.ts';

/** Format 2 adds `effort`. A reader of format 1 would report a viewed lesson as solved. */
const FORMAT = 2;
/** The longest data of a result. A result for four exercises has less than a fiftieth of this. */
export const RESULT_CHARS_MAX = 64_000;
/** The largest decompressed result, which guards against decompression bombs. */
const INFLATED_BYTES_MAX = 2 ** 20;

export type Damage = 'truncated' | 'checksum' | 'tooLarge' | 'malformed' | 'newer';

export async function writeResult(result: StudentResult): Promise<string> {
  const bytes = new TextEncoder().encode(JSON.stringify(result));
  const packed = await new Promise<Uint8Array>((done) => streamCodec.deflate(bytes, done));
  // The spaces let mail programs wrap the line.
  const data = seal(packed).replaceAll(/.{40}(?!$)/g, '$& ');
  return `${LABEL} ${labelOfName(result.name)} ${MARK}-${FORMAT}-${BEGIN} ${data} ${MARK}-${END}`;
}

/** Removes the characters that the reader would take for HTML or for escape sequences. */
export function labelOfName(name: string): string {
  return name.replaceAll(/[<>&=\\\s]+/g, ' ');
}

export async function readResult({
  format,
  data,
}: FoundResult): Promise<Result<StudentResult, Damage>> {
  if (format > FORMAT) return fail('newer');
  if (data === null) return fail('truncated');
  if (data.length > RESULT_CHARS_MAX) return fail('tooLarge');
  const packed = unseal(data);
  if (packed === null) return fail('checksum');
  const bytes = await new Promise<Inflated>((done) =>
    streamCodec.inflate(packed, INFLATED_BYTES_MAX, done),
  );
  if (typeof bytes === 'string') return fail('malformed');
  const json = parseJson(new TextDecoder().decode(bytes)) as Partial<StudentResult> | null;
  // A newer engine may have kinds of input that this one would report as malformed.
  const version = json?.engineVersion;
  if (typeof version === 'number' && version > ENGINE_VERSION) return fail('newer');
  const result = checkResult(json);
  return result.ok ? ok(result.value) : fail('malformed');
}
