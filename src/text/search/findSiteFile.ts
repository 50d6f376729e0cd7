/**
 * Returns the address of a file whose name the site's build writes into each page. It rejects on the
 * development server, which has no such files.
 */
export async function findSiteFile(key: 'search' | 'fileKit'): Promise<string> {
  const { root = '', [key]: known } = document.body.dataset;
  const path = known ?? (await readFinishedPage())?.body.dataset[key];
  if (path === undefined) throw new Error('the site has not been built');
  return root + path;
}

/** `npm start` serves the playground before the site is built, and until then delays requests for the manual. */
async function readFinishedPage(): Promise<Document | null> {
  if (!(await fetch('manual/', { method: 'HEAD' })).ok) return null;
  const response = await fetch('./', { cache: 'no-cache' });
  return new DOMParser().parseFromString(await response.text(), 'text/html');
}
