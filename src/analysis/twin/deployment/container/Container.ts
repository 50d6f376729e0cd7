/** A container as Compose or Kubernetes starts it. */
import type { SupervisionSetup } from '../../../../model/protocol/supervisor/Supervision.ts';
import type { Mount } from '../../shell/Files.ts';
import type { Place, PlacedText } from '../../../../model/formats/yaml/Place.ts';
import { hasUnknown } from '../../shell/Unknowns.ts';
import type { DirectiveLine, MemoryLimit, ServerStorage } from '../Workload.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { joinPath, pathInside } from '../../../../model/base/paths.ts';

export interface EnvironmentVariable {
  readonly value: string;
  readonly at: Place;
  /** The key that holds the value, if a fix can set it. */
  readonly key?: Tree;
}

/** An instruction of a Dockerfile that changes the image's files. */
export type BuildStep =
  | RunStep
  | { readonly copy: Mount }
  /** `unread` names the syntax that is not understood. */
  | { readonly unread: string; readonly at: Place };

export interface RunStep {
  readonly run: readonly string[];
  readonly folder: string;
  /** The build arguments and the environment of the image at this step. */
  readonly variables: ReadonlyMap<string, EnvironmentVariable>;
  readonly at: Place;
}

export interface Container {
  readonly name: string;
  readonly at: Place;
  readonly image: string;
  /** Whether `image` is the base of a Dockerfile that is only assumed to build the real image. */
  readonly isImageAssumed?: boolean | undefined;
  /** The user that the files or the Dockerfile state, as `USER` or `USER:GROUP`. */
  readonly user?: string | undefined;
  /** The entrypoint and its arguments. The list is empty if the image's own command is not known. */
  readonly argv: readonly PlacedText[];
  /** The options that the files pass to an entrypoint which is not known. `argv` is then empty. */
  readonly options?: readonly PlacedText[];
  readonly environment: ReadonlyMap<string, EnvironmentVariable>;
  readonly mounts: readonly Mount[];
  /** The volumes that may hold a server's files, by their paths. */
  readonly storage: ReadonlyMap<string, ServerStorage>;
  readonly folder: string;
  readonly build?: readonly BuildStep[];
  /** A command that runs beside the main process, such as a postStart hook. */
  readonly hook?: readonly PlacedText[];
  readonly memoryLimit?: MemoryLimit | undefined;
  /** The supervisor, with its restart policy and its grace period. Absent if it is not known. */
  readonly supervision?: SupervisionSetup;
  /** The container's entry in a pod's manifest, which has its probes and its preStop hook. */
  readonly spec?: Tree;
}

/** A server or a Sentinel that a container has started. */
export interface ContainerLaunch {
  readonly kind: 'server' | 'sentinel';
  readonly at: Place;
  readonly lines: readonly DirectiveLine[];
  /** The folder with nodes.conf in a cluster, and otherwise that with the data. */
  readonly folder: string;
  /** The files that a server writes while it runs. */
  readonly written: readonly string[];
  /** The one of these files in which a cluster node keeps its own address. */
  readonly nodesConf?: string | undefined;
  /** The configuration file on the command line, if there is one. */
  readonly file?: { readonly path: string; readonly isReadOnly: boolean };
}

/**
 * Returns the command of a container whose files state no entrypoint. That of an unknown image most
 * likely runs its arguments, unless they are options or a configuration file.
 */
export function commandAfter(
  entrypoint: readonly PlacedText[],
  args: readonly PlacedText[],
): Pick<Container, 'argv' | 'options'> {
  const isOpaque = entrypoint.length === 0 && /^-|\.conf$/.test(args[0]?.text ?? '');
  return isOpaque ? { argv: [], options: args } : { argv: [...entrypoint, ...args] };
}

const UNITS = 'bkmgt';

/** @param base 1024 where `512m` is a binary unit, as in Compose. `512Mi` always is one. */
export function memoryLimitOf(key: Tree, base: 1000 | 1024): MemoryLimit | undefined {
  const bytes = key.read((text) => {
    const [, number, unit = '', binary] = /^([\d.]+)\s?(?:([kmgt])(i)?)?b?$/i.exec(text) ?? [];
    const power = Math.max(0, UNITS.indexOf(unit.toLowerCase()));
    // For Kubernetes, `512m` is half a byte.
    return number === undefined || (base === 1_000 && unit === 'm')
      ? undefined
      : Number(number) * (binary ? 1_024 : base) ** power;
  });
  return bytes ? { bytes, key } : undefined;
}

/** Kubernetes replaces `$(NAME)` if the container has that variable, and `$$` by `$`. */
export function expanded(key: Tree, environment: ReadonlyMap<string, EnvironmentVariable>): string {
  return key.peek.replaceAll(/\$\$|\$\((\w+)\)/g, (whole, name?: string) => {
    const value = name === undefined ? '$' : environment.get(name)?.value;
    if (name !== undefined) key.parts.budget?.expand(value ?? '', key.at);
    return value ?? whole;
  });
}

/** Returns the volume that holds a path, or undefined if it is not known. */
export function storageAt(
  folder: string,
  volumes: Container['storage'],
): ServerStorage | undefined {
  const [path] = [...volumes.keys()]
    .filter((one) => pathInside(one, folder) !== null)
    .toSorted((a, b) => b.length - a.length);
  const volume = path === undefined || hasUnknown(folder) ? undefined : volumes.get(path);
  return (
    volume && {
      ...volume,
      shared: volume.shared && {
        ...volume.shared,
        path: joinPath(volume.shared.path, pathInside(path ?? '', folder) ?? ''),
      },
    }
  );
}

/** Returns the volume that holds a cluster node's nodes.conf, or any other server's data. */
export function storageOfLaunch(
  { folder, written, nodesConf }: ContainerLaunch,
  volumes: Container['storage'],
): ServerStorage | undefined {
  const own = storageAt(folder, volumes);
  const data = written.filter((path) => path !== nodesConf);
  const keepsData =
    data.length > 0 && data.every((path) => storageAt(path, volumes)?.volume === 'persistent');
  const isSplit = nodesConf !== undefined && keepsData && own?.volume !== 'persistent';
  return own && isSplit ? { ...own, onlyNodesConf: {} } : own;
}
