/** Reads the container of a Compose service: its image, command, environment and files. */
import { emptyVolume, type Mount, type MountedVolume } from '../../shell/Files.ts';
import {
  commandAfter,
  memoryLimitOf,
  type Container,
  type EnvironmentVariable,
} from '../container/Container.ts';
import { canWriteNamedVolume, startsAsRoot } from '../container/volumeAccess.ts';
import type { Project } from '../Project.ts';
import type { ServerStorage, SharedPath } from '../Workload.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { listOf } from '../../../../model/formats/yaml/Tree.ts';
import { servicesOf, withMapOf } from '../../../../model/formats/compose/layers.ts';
import type { ComposeFile } from './ComposeFile.ts';
import { readDockerfile, stockImage, type BuiltImage } from './dockerfile.ts';
import { hostPathOf, hostVolume } from './hostVolume.ts';
import { imageBeside, imageOfFolder } from './imageBeside.ts';
import { variablesIn } from '../../../../model/formats/compose/variables.ts';
import { splitCommand } from '../../../../model/formats/compose/splitCommand.ts';
import { buildOf, grantOf, volumeOf } from '../../../../model/formats/compose/serviceKeys.ts';
import { joinPath } from '../../../../model/base/paths.ts';

export function containerOfService(
  name: string,
  service: Tree,
  compose: ComposeFile,
  project: Project,
): Container {
  const image = imageOfService(service, compose, project);
  const entrypoint = service.get('entrypoint');
  const command = service.get('command');
  const hasEntrypoint = entrypoint.isPresent && entrypoint.parts.content !== null;
  const limit = service.has('mem_limit') ? 'mem_limit' : 'deploy.resources.limits.memory';
  const identity = { image: image.image, user: service.get('user').peek || image.user };
  return {
    name,
    at: service.at,
    ...identity,
    isImageAssumed: image.isAssumed,
    ...(hasEntrypoint
      ? { argv: [...splitCommand(entrypoint), ...splitCommand(command)] }
      : commandAfter(image.entrypoint, command.isEmpty ? image.command : splitCommand(command))),
    environment: new Map([
      ...image.environment,
      ...filesOfVariables(service.get('env_file'), compose, project),
      ...variablesOf(service.get('environment'), compose),
    ]),
    mounts: [
      ...service.get('volumes').items.flatMap((item) => mountOf(item, compose, project)),
      ...grantedFiles(service, 'configs', compose, project),
      ...grantedFiles(service, 'secrets', compose, project),
    ],
    storage: new Map(
      service.get('volumes').items.map((item) => storageOf(item, compose, identity, project)),
    ),
    folder: service.get('working_dir').text() ?? image.folder,
    ...(image.build.length > 0 && { build: image.build }),
    memoryLimit: memoryLimitOf(service.get(limit), 1_024),
  };
}

function imageOfService(service: Tree, compose: ComposeFile, project: Project): BuiltImage {
  const named = stockImage(service.get('image').text() ?? '', service.get('image').at);
  // One service may build the image that others only name.
  const builder = servicesOf(compose.root).children.find(
    (one) => one.has('build') && named.image !== '' && one.get('image').peek === named.image,
  );
  const build = (service.has('build') ? service : (builder ?? service)).get('build');
  const {
    context,
    dockerfiles: [given = '', alternative = given],
    inline,
    target,
  } = buildOf(build);
  const open = (name: string) => project.open(compose.baseOf(build), joinPath(context, name));
  const file = build.isEmpty
    ? null
    : inline.isEmpty
      ? (open(given) ?? open(alternative))
      : inline.placedText();
  if (file === null)
    return (
      imageOfFolder(named.image, project) ?? imageBeside(named.image, service.at, project) ?? named
    );
  const args = variablesOf(withMapOf(build.ignore(), 'args').get('args'), compose);
  const volumeAt = (source: string): MountedVolume =>
    hostVolume(compose.baseOf(build), joinPath(context, source), project);
  return readDockerfile(file, args, project.budget, volumeAt, target);
}

/** A name without a value is passed on from the environment in which Compose runs. */
function variablesOf(map: Tree, compose: ComposeFile): ReadonlyMap<string, EnvironmentVariable> {
  const entries = map.entries.map(([name, key]) => {
    const passed = compose.variables.get(name)?.value ?? compose.unknown(name);
    const value = key.parts.content === null ? passed : key.peek;
    return [name, { value, at: key.ignore().at, ...(key.parts.syntax && { key }) }] as const;
  });
  return new Map(entries);
}

/** A required file that is missing stays unread, and is thus reported. */
function filesOfVariables(
  given: Tree,
  compose: ComposeFile,
  project: Project,
): readonly [string, EnvironmentVariable][] {
  return listOf(given).flatMap((item) => {
    const path = item.isMap ? item.ignore('required format').get('path') : item;
    const file = path.read((text) => project.open(compose.baseOf(item), text) ?? undefined);
    if (item.get('required').flag() === false) item.ignore();
    return file === undefined ? [] : [...variablesIn(file, compose.sources, compose.variables)];
  });
}

function storageOf(
  item: Tree,
  compose: ComposeFile,
  identity: Pick<Container, 'image' | 'user'>,
  project: Project,
): readonly [string, ServerStorage] {
  const { source, target: path, isNamed, isReadOnly } = volumeOf(item);
  const definition = compose.root.get('volumes').child(source);
  const types = [item.get('type'), definition.get('driver_opts.type')];
  const volume = types.some(({ peek }) => peek === 'tmpfs') ? 'none' : 'persistent';
  const isPermitted = isNamed ? canWriteNamedVolume(identity) : startsAsRoot(identity);
  const mayRefuseWrites = !isPermitted || isReadOnly;
  const shared = isNamed
    ? namedVolume(source, definition, compose)
    : { path: hostPathOf(compose.baseOf(item), source, project), isLocal: true };
  return [joinPath('/', path), { at: item.at, volume, shared, mayRefuseWrites }];
}

/** Docker prefixes a volume's key with the name of its project. No other container mounts an anonymous volume. */
function namedVolume(key: string, definition: Tree, compose: ComposeFile): SharedPath | undefined {
  if (key === '') return undefined;
  const prefix = definition.has('external') || compose.name === '' ? '' : `${compose.name}_`;
  const path = definition.get('external.name').peek || definition.get('name').peek || prefix + key;
  const isRemote =
    !/^(?:local)?$/.test(definition.get('driver').peek) ||
    /^(?:nfs|cifs)/.test(definition.get('driver_opts.type').peek);
  return { path, isLocal: !isRemote };
}

function mountOf(item: Tree, compose: ComposeFile, project: Project): readonly Mount[] {
  const { source, target: path, isNamed, isReadOnly } = volumeOf(item);
  if (path === '') return [];
  const volume = isNamed ? emptyVolume(path) : hostVolume(compose.baseOf(item), source, project);
  item.ignore();
  // A named volume starts with the image's files at its path, so it hides nothing.
  return isNamed && !isReadOnly ? [] : [{ path, volume, isReadOnly }];
}

function grantedFiles(
  service: Tree,
  kind: 'configs' | 'secrets',
  compose: ComposeFile,
  project: Project,
): readonly Mount[] {
  return service
    .get(kind)
    .ignore()
    .items.map((item) => {
      const { name, path } = grantOf(item, kind);
      const definition = compose.root.get(kind).child(name);
      const content = definition.get('content');
      const file = content.isEmpty
        ? project.open(compose.baseOf(definition), definition.get('file').peek || '/')
        : content.placedText();
      if (kind === 'secrets' && file?.text.trim().includes('\n') === false)
        project.secrets.add(file.text);
      const volume = {
        name: definition.get('file').peek || name,
        contents: 'missing',
        fileAt: () => file,
      } as const;
      return { path, volume, isReadOnly: content.isEmpty };
    });
}
