/** Recognizes the images that start a server by themselves. */

export interface Image {
  /** `custom` is an image with a server's name, whose start-up script is not known. */
  readonly family: 'official' | 'stack' | 'bitnami' | 'custom' | 'other';
  readonly variant: 'server' | 'sentinel' | 'cluster';
  readonly product: 'redis' | 'valkey';
}

const OFFICIAL =
  /^(?:redis|valkey|valkey-(?:bundle|extensions)|redismod|rejson|redisearch|redis(?:graph|timeseries|bloom|json))$/;
const SERVER =
  /^(?:redis|valkey)(?:[-_](?:sentinel|cluster|server|node|master|primary|slave|replica|ha|alpine))+$/;

/** A colon before the last slash belongs to the port of a registry. */
function withoutTag(reference: string): string {
  const colon = reference.indexOf(':', reference.lastIndexOf('/') + 1);
  return colon < 0 ? reference : reference.slice(0, colon);
}

export function imageOf(reference: string): Image {
  const repository = withoutTag(reference.replace(/@.*/, '')).toLowerCase();
  const name = repository.slice(repository.lastIndexOf('/') + 1).replace(/^bitnami\w*-/, '');
  const variant = name.endsWith('sentinel')
    ? 'sentinel'
    : name.endsWith('cluster')
      ? 'cluster'
      : 'server';
  const product = name.includes('valkey') ? 'valkey' : 'redis';
  const isServer = OFFICIAL.test(name) || SERVER.test(name);
  const families = [
    ['bitnami', isServer && repository.includes('bitnami')],
    ['stack', /^redis-stack(?:-server)?$/.test(name)],
    ['official', OFFICIAL.test(name) && !repository.includes('opstree')],
    ['custom', isServer],
  ] as const;
  return { family: families.find(([, applies]) => applies)?.[0] ?? 'other', variant, product };
}

/** Returns the ENTRYPOINT and the CMD of an image. Both are empty if they are not known. */
export function commandOfImage({
  family,
  variant,
  product,
}: Image): readonly [entrypoint: readonly string[], command: readonly string[]] {
  if (family === 'official') return [['docker-entrypoint.sh'], [`${product}-server`]];
  if (family === 'stack') return [[], ['redis-stack-server']];
  if (family !== 'bitnami') return [[], []];
  const folder = `/opt/bitnami/scripts/${product}${variant === 'server' ? '' : `-${variant}`}`;
  return [[`${folder}/entrypoint.sh`], [`${folder}/run.sh`]];
}

/** Returns the version in an image's tag as a number such as 6.2, or Infinity if the tag has none. */
export function versionOf(reference: string): number {
  const [, major, minor = '9'] =
    /:v?(\d+)(?!\d)(?:\.(\d))?[^:/]*$/.exec(reference.replace(/@.*/, '')) ?? [];
  return major === undefined ? Infinity : Number(`${major}.${minor}`);
}
