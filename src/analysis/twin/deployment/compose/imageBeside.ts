/** Swarm and Kubernetes cannot build, so an image's Dockerfile may be among the files without a reference to it. */
import type { Place, PlacedText } from '../../../../model/formats/yaml/Place.ts';
import type { MountedVolume } from '../../shell/Files.ts';
import { hasUnknown } from '../../shell/Unknowns.ts';
import type { Fact } from '../../texts/TextReading.ts';
import { RESOLVING_FROM, runsAtLeast } from '../container/images.ts';
import type { Project, SourceFile } from '../Project.ts';
import { readDockerfile, type BuiltImage } from './dockerfile.ts';
import { hostVolume } from './hostVolume.ts';
import { imageOf, withoutTag } from '../../../../model/formats/compose/imageNames.ts';
import { folderOf, baseName } from '../../../../model/base/paths.ts';

const PUBLIC_OWNER = /(?:^|\/)(?:library|bitnami\w*|redis|valkey)\//;
const DOCKERFILE = /(?:^|\.)(?:docker|container)file(?:[.-]|$)/i;
const NAMES_MAX = 3;
const FROM = /^FROM +(?:--\S+ +)?(\S+)/gim;
const DECLARATION = /^# *image: *(\S+)/gim;

/** Reads the Dockerfile in the only folder that has the name of an image which is not known. */
export function imageOfFolder(image: string, project: Project): BuiltImage | undefined {
  const file = isKnown(image) ? null : openOnly(namesakesOf(image, project), project);
  return file === null ? undefined : assumedBuild(file, project);
}

/**
 * Reads the Dockerfile that names an unknown image in a comment, or else that of a server's image in a
 * private repository whose tag states no version.
 * That file must start from a server's image, because a Dockerfile often builds an application.
 *
 * @param at the line that names the image
 */
export function imageBeside(image: string, at: Place, project: Project): BuiltImage | undefined {
  const { family } = imageOf(image);
  const declared = isKnown(image) ? null : openOnly(declaring(image, project), project);
  if (declared !== null) return assumedBuild(declared, project);
  const isPrivate = image.includes('/') && !PUBLIC_OWNER.test(image) && !hasUnknown(image);
  if (!isPrivate || family === 'other' || runsAtLeast({ image }, RESOLVING_FROM) !== null)
    return undefined;
  const repository = image.replace(/[:@][^/]*$/, '');
  const naming = dockerfilesIn(project).filter(({ text }) => text.includes(repository));
  const file =
    openOnly(naming, project) ??
    openOnly(namesakesOf(image, project), project) ??
    // An image for one role, such as redis-sentinel, is often one of several.
    (family === 'custom' ? null : project.open(at.file, 'Dockerfile'));
  const built = file === null ? undefined : assumedBuild(file, project);
  return built && imageOf(built.image).family !== 'other' ? built : undefined;
}

/** Names the unused Dockerfiles of servers in a finding about an unknown image, because one of them may build it. */
export function withUnusedDockerfiles(found: Fact, project: Project): Fact {
  const { variant } = found.params;
  const isOfImage = (found.code === 'unknownImage' && variant !== 'product') || variant === 'image';
  const unused = isOfImage
    ? serverDockerfilesIn(project).filter(({ name }) => !project.used.has(name))
    : [];
  if (unused.length === 0) return found;
  const files = unused
    .slice(0, NAMES_MAX)
    .map(({ name }) => name)
    .join(', ');
  return { ...found, params: { ...found.params, variant: 'dockerfile', files } };
}

function isKnown(image: string): boolean {
  return !['custom', 'other'].includes(imageOf(image).family);
}

function serverDockerfilesIn({ files }: Project): readonly SourceFile[] {
  return files.filter(
    ({ name, text }) =>
      DOCKERFILE.test(baseName(name)) && text.matchAll(FROM).some(([, base = '']) => isKnown(base)),
  );
}

/** Returns the Dockerfiles of servers that have a comment with the name of an image, whatever its tag. */
function declaring(image: string, project: Project): readonly SourceFile[] {
  const repositoryOf = (reference: string): string => withoutTag(reference.replace(/@.*/s, ''));
  const own = repositoryOf(image);
  return serverDockerfilesIn(project).filter(({ text }) =>
    text.matchAll(DECLARATION).some(([, named = '']) => repositoryOf(named) === own),
  );
}

function dockerfilesIn({ files }: Project): readonly SourceFile[] {
  return files.filter(({ name }) => baseName(name) === 'Dockerfile');
}

function namesakesOf(image: string, project: Project): readonly SourceFile[] {
  const own = baseName(image).replace(/[:@].*/, '');
  return dockerfilesIn(project).filter(({ name }) => baseName(folderOf(name)) === own);
}

function openOnly([only, other]: readonly SourceFile[], project: Project): PlacedText | null {
  return only === undefined || other !== undefined
    ? null
    : project.open(only.name, baseName(only.name));
}

function assumedBuild(file: PlacedText, project: Project): BuiltImage {
  const volumeAt = (source: string): MountedVolume => hostVolume(file.at.file, source, project);
  return { ...readDockerfile(file, new Map(), project.budget, volumeAt), isAssumed: true };
}
