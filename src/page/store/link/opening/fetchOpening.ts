import type { Opening, OpeningJson, EventMessage } from '../../../../model/protocol/Opening.ts';

/**
 * Fetches the recording of the default run's first seconds. Returns null if the file is missing or
 * incomplete.
 */
export async function fetchOpening(): Promise<Opening | null> {
  // The site's build adds this link (`tools/vite/sitePages.ts`).
  const link = document.querySelector<HTMLLinkElement>('link#opening');
  if (link === null) return null;
  try {
    const { ok, body } = await fetch(link.href);
    if (!ok || body === null) return null;
    const unpacked = body.pipeThrough(new DecompressionStream('deflate-raw'));
    return readOpening(await new Response(unpacked).arrayBuffer());
  } catch {
    return null;
  }
}

const LENGTH_BYTES = 4;

/**
 * Parses the decompressed recording of the default run's first seconds. The format is described in
 * `Opening.ts`.
 */
function readOpening(bytes: ArrayBuffer): Opening {
  let at = LENGTH_BYTES + new DataView(bytes).getUint32(0, true);
  const json = new TextDecoder().decode(bytes.slice(LENGTH_BYTES, at));
  const { messages, ...rest } = JSON.parse(json) as OpeningJson;
  const frameOf = (byteLength: number): EventMessage => {
    const buffer = bytes.slice(at, at + byteLength);
    at += byteLength;
    return { kind: 'event', name: 'frame', payload: { buffer } };
  };
  const whole = messages.map(({ atMs, message }) => ({
    atMs,
    message: typeof message === 'number' ? frameOf(message) : message,
  }));
  return { ...rest, messages: whole };
}
