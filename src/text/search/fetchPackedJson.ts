/** Fetches a JSON file, and decompresses it if its name ends with `.bin`. */
export async function fetchPackedJson(url: string): Promise<unknown> {
  const { ok, status, body } = await fetch(url);
  if (!ok || body === null) throw new Error(`${status} ${url}`);
  const isPacked = url.endsWith('.bin');
  return new Response(
    isPacked ? body.pipeThrough(new DecompressionStream('deflate-raw')) : body,
  ).json();
}
