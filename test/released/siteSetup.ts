import { join } from 'node:path';
import { ROOT } from '../../bin/run.mjs';
import { startStaticServer } from '../../bin/staticServer.mjs';

/** Serves the page of the release from which data is being collected. */
export default async function setup(): Promise<() => Promise<void>> {
  const server = await startStaticServer({ folder: join(checkoutOfRelease(), 'dist') });
  process.env['SLOTSCOPE_URL'] = server.url;
  return server.close;
}

/** Returns the path of the release's checkout, which is `.build/<RELEASE>`. */
export function checkoutOfRelease(): string {
  return join(ROOT, '.build', nameOfRelease());
}

export function nameOfRelease(): string {
  const name = process.env['RELEASE'] ?? '';
  if (!/^[\w.-]+$/.test(name)) throw new Error('RELEASE must name the checkout below .build');
  return name;
}
