import { hasUnknown } from '../../shell/Unknowns.ts';
import type { MountedVolume } from '../../shell/Files.ts';
import type { Project } from '../Project.ts';
import { folderOf, joinPath } from '../../../../model/base/paths.ts';

/** Opens a file or a folder of the host, by a path relative to the file `from`. */
export function hostVolume(from: string, given: string, project: Project): MountedVolume {
  const path = withoutWorkingFolder(given, project);
  const isFile = /\.(?:conf|sh|acl)$/.test(path);
  return {
    name: path,
    contents: isFile ? 'missing' : 'partial',
    fileAt: (inner) => project.open(from, joinPath(path, inner)),
  };
}

/** Resolves a bind mount's source against the folder of the file `from`, as Compose does. */
export function hostPathOf(from: string, given: string, project: Project): string {
  const path = withoutWorkingFolder(given, project);
  const isRelative = !/^~|^\w:/.test(path) && !hasUnknown(path.split('/')[0] ?? '');
  return joinPath(isRelative ? folderOf(from) : '', path) || '.';
}

function withoutWorkingFolder(path: string, { unknowns }: Project): string {
  const pwd = unknowns.value('$PWD');
  return path.startsWith(pwd) ? `.${path.slice(pwd.length)}` : path;
}
