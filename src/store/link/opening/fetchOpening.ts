import type { Opening } from '../../../protocol/Opening.ts';
import { readOpening } from './readOpening.ts';

/**
 * The URL of the recording of the default run's first seconds, filled in by the build
 * (`scripts/openingFile.mjs`). Without the recording, nothing is shown until the engine has loaded.
 */
const ADDRESS = 'OPENING_FILE';

/**
 * Fetches the recording of the default run's first seconds. Returns null if the file is missing or
 * incomplete.
 */
export async function fetchOpening(): Promise<Opening | null> {
  if (!ADDRESS.includes('/')) return null;
  try {
    const { ok, body } = await fetch(ADDRESS);
    if (!ok || body === null) return null;
    const unpacked = body.pipeThrough(new DecompressionStream('deflate-raw'));
    return readOpening(await new Response(unpacked).arrayBuffer());
  } catch {
    return null;
  }
}
