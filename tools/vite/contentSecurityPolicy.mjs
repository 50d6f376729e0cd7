/**
 * The built page's Content-Security-Policy. It is a meta tag because static web hosts set no
 * headers.
 *
 * `style-src 'unsafe-inline'` lets overlays set the positions of elements, and `ws://127.0.0.1:*`
 * allows the WebSocket connection to a local bridge server. An exported chart embeds its fonts as `data:` URLs. Only the build adds the policy, because
 * the development server needs inline scripts and its own socket.
 */
export const POLICY = [
  "default-src 'self'",
  "script-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "font-src 'self' data:",
  "img-src 'self' data: blob:",
  'media-src blob:',
  "connect-src 'self' ws://127.0.0.1:*",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

/** @returns {import('vite').Plugin} */
export function contentSecurityPolicy() {
  return {
    name: 'slotscope:content-security-policy',
    apply: 'build',
    transformIndexHtml: () => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: POLICY },
        injectTo: 'head-prepend',
      },
    ],
  };
}
