/**
 * A run as a file: what a link holds, and what is too long for one (many actions, recorded traffic).
 *
 * JSON that says what it is. Its checksums are over the content, not the text: an editor may have changed indentation,
 * line ends or the byte-order mark, and a tool may have sorted the names. `check` is what every version writes and looks
 * at first; `sum` holds in any order of names.
 */
import { fnv1a } from '../../base/fnv.ts';
import { fail, ok, type Result } from '../../base/Result.ts';
import type { RequestError } from '../../protocol/messages.ts';
import type { RunOutcome } from '../../protocol/RunOutcome.ts';
import { Checker } from '../validation/Checker.ts';
import { RUN_FILE_CHARS_MAX } from '../../protocol/limits.ts';
import { inOrder, ordersIn, type DirectiveOrders } from './keyOrder.ts';
import {
  laterVersion,
  packRun,
  readPackedRun,
  type OpenedRun,
  type RunReader,
  type SharedRun,
} from './packedRun.ts';
import { readSortedRun } from './sortedRun.ts';

/** Run files began with the second format of links. */
const FORMAT = 2;
/** How one begins that was cut off: as it was written, or sorted. */
const BEGINNING = /^\s*\{\s*"(?:slotscope"\s*:|check"\s*:\s*"\w+"\s*,\s*"(?:directives|run)"\s*:)/;

export function writeRunFile(
  run: SharedRun & { readonly outcome: RunOutcome },
): Result<string, RequestError> {
  const packed = packRun(run);
  if (JSON.stringify(packed).length > RUN_FILE_CHARS_MAX) return fail(tooLarge());
  const directives = ordersIn(packed);
  const sum = checksum(inOrder(packed, directives));
  const whole = { slotscope: FORMAT, check: checksum(packed), sum, directives, run: packed };
  const text = `${JSON.stringify(whole)}\n`;
  return text.length <= RUN_FILE_CHARS_MAX ? ok(text) : fail(tooLarge());
}

export function readRunFile(text: unknown, reader: RunReader): Result<OpenedRun, RequestError> {
  if (typeof text !== 'string') return fail(notRunFile());
  if (text.length > RUN_FILE_CHARS_MAX) return fail(tooLarge());
  // `\s` takes the byte-order mark, too; JSON does not.
  const whole = parseJson(text.trimStart());
  if (whole === null)
    return fail(BEGINNING.test(text) ? damaged('it ends too early, or was changed') : notRunFile());
  const { slotscope, check, sum, directives, run } = new Checker().record(whole, 'file');
  if (typeof slotscope !== 'number') return fail(notRunFile());
  if (slotscope > FORMAT) return fail(laterVersion('format', slotscope));
  if (checksum(run) === check) return readPackedRun(run, FORMAT, reader);
  const opened =
    sum === undefined
      ? readSortedRun(run, reader, (packed) => checksum(packed) === check)
      : readInOrder(run, directives, sum, reader);
  return opened ?? fail(damaged('its checksum does not fit'));
}

/** Null: more was changed than the order of names. */
function readInOrder(
  run: unknown,
  directives: unknown,
  sum: unknown,
  reader: RunReader,
): Result<OpenedRun, RequestError> | null {
  const whole = isOrders(directives) ? inOrder(run, directives) : null;
  return checksum(whole) === sum ? readPackedRun(whole, FORMAT, reader) : null;
}

function isOrders(value: unknown): value is DirectiveOrders {
  const isNames = (one: unknown): boolean =>
    Array.isArray(one) && one.every((name) => typeof name === 'string');
  return Array.isArray(value) && value.every(isNames);
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

function checksum(run: unknown): string {
  return fnv1a(JSON.stringify(run) ?? '').toString(36);
}

function notRunFile(): RequestError {
  return { code: 'fileOther', text: 'This is not a run that Slotscope saved.' };
}

function damaged(reason: string): RequestError {
  return { code: 'fileDamaged', text: `The file is damaged: ${reason}.`, params: { reason } };
}

function tooLarge(): RequestError {
  const max = RUN_FILE_CHARS_MAX / 2 ** 20;
  const text = `The run is larger than the ${max} MiB that a file may have.`;
  return { code: 'runTooLarge', text, params: { max } };
}
