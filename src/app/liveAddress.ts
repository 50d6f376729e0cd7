/**
 * Returns the WebSocket URL of the bridge that served this page, or null if the page runs its own
 * simulation.
 */
export function liveAddress(): string | null {
  const meta = document.querySelector<HTMLMetaElement>('meta[name="slotscope-live"]');
  if (meta === null) return null;
  // Any access token is in the page's own query string.
  const address = new URL(meta.content + location.search, location.href);
  address.protocol = address.protocol === 'https:' ? 'wss:' : 'ws:';
  address.hash = '';
  return address.href;
}
