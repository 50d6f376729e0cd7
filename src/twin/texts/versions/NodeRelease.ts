/** The release that a real node runs. It may be one that is only approximated in the twin. */
import { serversOf, type Release } from '../../../protocol/servers/releases.ts';
import type { ServerName } from '../../../protocol/servers/serverNames.ts';
import { nearestServer } from '../../../formats/settings/nearestServer.ts';

/** The version has no minor number for an image such as `redis:7`, and is empty for `redis:latest`. */
export type NodeRelease = Release;

export function releaseInInfo(fields: ReadonlyMap<string, string>): NodeRelease | undefined {
  const product = fields.has('valkey_version') ? 'Valkey' : 'Redis';
  const [version] =
    /^\d+\.\d+\.\d+/.exec(fields.get(`${product.toLowerCase()}_version`) ?? '') ?? [];
  return version === undefined ? undefined : { product, version };
}

export function releaseOfImage(image: string): NodeRelease {
  const [, version = ''] =
    /:v?(\d+(?:\.\d+){0,2})(?!\d)[^:/]*$/.exec(image.split('@')[0] ?? '') ?? [];
  return { product: /valkey/i.test(image) ? 'Valkey' : 'Redis', version };
}

export function releaseOfServer(server: ServerName): NodeRelease {
  return releaseOfImage(server.replace('-', ':'));
}

export function releaseText({ product, version }: NodeRelease): string {
  return `${product} ${version || 'latest'}`;
}

/** Names a release without its patch number, which changes no format. */
export function seriesOf({ product, version }: NodeRelease): string {
  return releaseText({ product, version: version.split('.').slice(0, 2).join('.') });
}

export function simulatedAs(release: NodeRelease): ServerName {
  return nearestServer(releaseText(release))?.name ?? serversOf(release.product)[0];
}

export function isApproximated(release: NodeRelease): boolean {
  return seriesOf(release) !== seriesOf(releaseOfServer(simulatedAs(release)));
}
