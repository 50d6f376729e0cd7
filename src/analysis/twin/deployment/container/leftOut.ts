/** Decides whether a container in which no server was found may run one nevertheless. */
import { fact, type Fact } from '../../texts/TextReading.ts';
import { untestedAt } from '../problemAt.ts';
import type { Container } from './Container.ts';
import { imageOf } from '../../../../model/formats/compose/imageNames.ts';
import { baseName } from '../../../../model/base/paths.ts';

/** Matches the names of containers that only run a client, although their image has a server. */
export const CLIENT_NAME =
  /(?:^|[-_])(?:init\w*|creat\w+|setup|cli|client|bench\w*|backup|bootstrap|tests?|fix|entry|config\w*|health\w*)(?:[-_\d]|$)/i;

export const SERVER_NAME =
  /^(?:redis|valkey|sentinel)(?:[-_]?(?:master|primary|slave|replica|node|server|sentinel|cluster|\d))*$/i;

/** Matches the options that only a server or a Sentinel of Redis or Valkey takes. */
const SERVER_OPTION =
  /^--(?:sentinel|replicaof|slaveof|cluster-enabled|appendonly|requirepass|masterauth|maxmemory(?:-policy)?|protected-mode|loadmodule)(?: |$)/;
/** A server rejects these options, with which a client names its server. */
const CLIENT_OPTION = /^--(?:redis|valkey)[-_.]/;
/** Alibaba's Sentinel has nothing to do with Redis. */
const NAMESAKE = /sentinel-dashboard/i;
const CONF_FILE = /(?:redis|valkey|sentinel)[^/]{0,255}\.conf$/;
/** Matches the names of tools and applications that only connect to a server. */
const TOOL =
  /exporter|metrics|commander|insight|admin|manager|browser|dashboard|proxy|operator|monitor|shake|dump|worker|consumer|producer|(?:^|[-_ ])(?:g?ui|stat|app|api|web|http|demo)(?:[-_ \d]|$)/i;

/** These servers speak the protocol of Redis, and are not simulated. */
const OTHER_PRODUCT =
  /^(?:bitnami-)?(keydb|dragonfly|garnet|kvrocks|redict|pika|pikiwidb|tendis)(?:db|plus|[-_](?:alpine|server|cluster))?$/;

/** Returns the name of the server in an image, if that is neither Redis nor Valkey. */
export function otherProductOf(image: string): string | undefined {
  return OTHER_PRODUCT.exec(repositoryOf(image).toLowerCase())?.[1];
}

export function isServerImage(image: string): boolean {
  return imageOf(image).family !== 'other' || otherProductOf(image) !== undefined;
}

function repositoryOf(image: string): string {
  return baseName(image).replace(/[:@].*/s, '');
}

/**
 * Names a container that could be taken for a server. With an unknown image, one that has a server's
 * name, options or configuration file gives a warning.
 *
 * @param isUnseen whether the files that make the image were not provided
 * @param isProbed whether the container's own health check or port is that of a server
 */
export function leftOut(
  container: Container,
  isUnseen: boolean,
  isProbed = false,
): readonly Fact[] {
  const { name, image, at, argv, options = [] } = container;
  const product = otherProductOf(image);
  const isClient = [...argv, ...options]
    .slice(0, 1)
    .some(({ text }) => /-(?:cli|benchmark)$/.test(text));
  if (product !== undefined && !isClient)
    return [untestedAt('unknownImage', name, at, { name, product, variant: 'product' })];
  const isNamed = /redis|valkey|sentinel/i.test(`${name} ${image}`);
  if (isProbed || mayServe(container, isNamed && isUnseen))
    return [untestedAt('unknownImage', name, at, { name })];
  return isNamed ? [{ ...fact('noteNotServer', { name }), ...at }] : [];
}

function mayServe(container: Container, isUnseen: boolean): boolean {
  const { name, image, argv, options = [], mounts } = container;
  const isUnknown = ['custom', 'other'].includes(imageOf(image).family);
  const has = (option: RegExp): boolean =>
    [...argv, ...options].some(({ text }) => option.test(text));
  if (isUnknown && has(SERVER_OPTION) && !has(CLIENT_OPTION)) return true;
  if (argv.length > 0 || NAMESAKE.test(image)) return false;
  const paths = [...mounts.map(({ path }) => path), ...options.map(({ text }) => text)];
  const repository = repositoryOf(image);
  const isNamed = isUnseen || /redis|valkey/i.test(repository);
  const hasServerImage = isNamed && !TOOL.test(`${repository} ${name}`);
  const isSuspect = hasServerImage || paths.some((path) => CONF_FILE.test(path));
  return SERVER_NAME.test(name) || (isSuspect && !CLIENT_NAME.test(name));
}
