/**
 * Returns the WebSocket URL of the bridge server (which runs a simulation for real Redis clients)
 * if that server served this page. Returns null if the page runs its own simulation.
 */
export function liveAddress(): string | null {
  const meta = document.querySelector<HTMLMetaElement>('meta[name="slotscope-live"]');
  if (meta === null) return null;
  // Pass on the page's query string, which contains the access token if there is one.
  const address = new URL(meta.content + location.search, location.href);
  address.protocol = address.protocol === 'https:' ? 'wss:' : 'ws:';
  address.hash = '';
  return address.href;
}
