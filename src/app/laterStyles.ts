/** A built page begins with the rules of its first picture; this fetches all of them (`scripts/firstStyles.mjs`). */
export function loadLaterStyles(): Promise<void> {
  const meta = globalThis.document?.querySelector<HTMLMetaElement>('meta[name=slotscope-styles]');
  if (!meta) return Promise.resolve();
  const link = Object.assign(document.createElement('link'), {
    rel: 'stylesheet',
    href: meta.content,
  });
  return new Promise((resolve, reject) => {
    link.addEventListener('load', () => resolve());
    link.addEventListener('error', () => reject(new Error(`${link.href} could not be loaded`)));
    document.head.append(link);
  });
}
