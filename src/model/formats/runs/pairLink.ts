/** Encodes two compared runs as the URL fragment `vs1.<checksum>.<base64url of JSON>`. */
import { fnv1a } from '../../base/fnv.ts';
import { fail, type Result } from '../../base/Result.ts';
import { RUN_US_MAX } from '../../protocol/limits.ts';
import type { RequestError } from '../../protocol/messages.ts';
import type { PairedRun, RunPair } from '../../protocol/RunPair.ts';
import { withLabVersion } from '../../protocol/labVersion.ts';
import { ENGINE_VERSION } from '../../protocol/RunSetup.ts';
import { reading, unwrapOrThrow } from '../InputError.ts';
import { Checker } from '../validation/Checker.ts';
import { checkInputs } from '../validation/checkInput.ts';
import { fromBase64Url, toBase64Url } from '../../base/base64.ts';
import { damaged, LINK_CHARS_MAX, parseJson } from './link.ts';
import { laterVersion, readSetup } from './packedRun.ts';
import { migrateSetup } from './migrateSetup.ts';
import { packSetup, unpackSetup } from './packedSetup.ts';
import { nodeCountOf } from '../validation/checkSetup.ts';

const FORMAT = 1;

export interface SharedPair {
  readonly pair: RunPair;
  /** The playhead, relative to the first fault. */
  readonly offsetUs: number;
}

/** @returns null if the runs are too long for a link */
export function writePairLink({ pair, offsetUs }: SharedPair): string | null {
  const runs = pair.map(({ setup, inputs }) => ({ setup: packSetup(setup), inputs }));
  const json = JSON.stringify({ engineVersion: ENGINE_VERSION, offsetUs, runs });
  if (json.length > LINK_CHARS_MAX) return null;
  const data = toBase64Url(new TextEncoder().encode(json));
  const link = `vs${FORMAT}.${fnv1a(data).toString(36)}.${data}`;
  return link.length > LINK_CHARS_MAX ? null : link;
}

export function readPairLink(link: string): Result<SharedPair, RequestError> {
  const [, format, checksum, data = ''] =
    /^vs(\d{1,9})\.(\w*)\.?([\w-]*)/.exec(link.slice(0, LINK_CHARS_MAX)) ?? [];
  if (Number(format) > FORMAT) return fail(laterVersion('format', Number(format)));
  if (fnv1a(data).toString(36) !== checksum) return fail(damaged('its checksum does not match'));
  const check = new Checker();
  const json = new TextDecoder().decode(fromBase64Url(data) ?? undefined);
  const given = check.record(parseJson(json), 'link');
  const version = check.whole(given['engineVersion'], 'engineVersion', 1, 2 ** 31);
  if (version > ENGINE_VERSION) return fail(laterVersion('engine', version));
  const offsetUs = check.whole(given['offsetUs'], 'offsetUs', -RUN_US_MAX, RUN_US_MAX);
  const [first, second] = check.list(given['runs'], 'runs', 2, 2);
  const read = reading((): SharedPair => ({
    pair: [readRun(check, first, version), readRun(check, second, version)],
    offsetUs,
  }));
  return check.error === null ? read : fail(check.error);
}

/** The engine validates the directives later, when it opens the run. @throws InputError */
function readRun(check: Checker, value: unknown, engineVersion: number): PairedRun {
  const run = check.record(value, 'run');
  const fields = {
    ...withLabVersion(unpackSetup(check.record(run['setup'], 'setup')), engineVersion),
    engineVersion: ENGINE_VERSION,
  };
  const { setup } = unwrapOrThrow(readSetup(fields, () => null));
  const inputs = unwrapOrThrow(checkInputs(run['inputs'], nodeCountOf(setup)));
  return { setup: migrateSetup(setup, engineVersion), inputs };
}
