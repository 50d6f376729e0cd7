/** Decides which Compose files are layers of one project. */
import { problemAt } from '../problemAt.ts';
import { stacksOf } from '../stacks.ts';
import type { Fact } from '../../texts/TextReading.ts';
import { claimsOf, DEFAULT_FILE } from './conflicts.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { folderOf, baseName } from '../../../../model/base/paths.ts';

type Stack = readonly Tree[];

/** Matches what tells the files of several machines apart, as in `node-2.yml` or `compose.replica.yml`. */
const MACHINE_WORDS =
  /master|primary|slave|replica|secondary|standby|sentinel|[\d._-]|(?<=[._-])[a-z](?=\.)/gi;

/** @param isOrdered whether the user has named a file. A file that another one includes or extends is no project. */
export function composeStacks(
  documents: readonly Tree[],
  isOrdered: (tree: Tree) => boolean,
): readonly Stack[] {
  const referenced = documents.flatMap((root) => [
    ...root
      .get('include')
      .items.flatMap((item) => [item, item.get('path'), ...item.get('path').items]),
    ...root.get('services').children.map((service) => service.get('extends.file')),
  ]);
  const own = documents.filter(
    ({ at }) =>
      !referenced.some(
        (one) => one.at.file !== at.file && baseName(one.peek) === baseName(at.file),
      ),
  );
  const named = own.filter(isOrdered);
  const clashing = named.filter((one) => named.some((other) => areOfTwoMachines(one, other)));
  const ofMachines = named.filter((one) => clashing.some((other) => haveOneStem(one, other)));
  const found = own.filter((one) => !isOrdered(one));
  const folders = [...new Set(found.map(({ at }) => folderOf(at.file)))];
  return [
    ...namedStacks(named.filter((one) => !ofMachines.includes(one))),
    ...ofMachines.map((one) => [one]),
    ...folders.flatMap((folder) =>
      stacksInFolder(found.filter(({ at }) => folderOf(at.file) === folder)),
    ),
  ];
}

/**
 * Asks about a service that a folder's second file defines completely. That file may replace the first one,
 * and not change it.
 *
 * @param isOrdered whether the user has named the files, and thus stated that they are layers
 */
export function overrideFacts(
  name: string,
  [base, top]: Stack,
  isOrdered: boolean,
): readonly Fact[] {
  if (base === undefined || top === undefined || isOrdered) return [];
  const service = top.get('services').child(name);
  if (!service.isPresent || !isComplete(top) || /override/i.test(baseName(top.at.file))) return [];
  const params = { name, base: baseName(base.at.file), override: baseName(top.at.file) };
  return [problemAt('warning', 'unknownOverride', name, service.at, params)];
}

/** An override has only the keys that it changes, so a file that repeats every key of its services replaces the other. */
function restates(base: Tree, file: Tree): boolean {
  const hasAllKeys = ([name, service]: readonly [string, Tree]): boolean => {
    const { entries } = base.get('services').child(name);
    return entries.length > 2 && entries.every(([key]) => service.child(key).isPresent);
  };
  return isComplete(file) && file.get('services').entries.every(hasAllKeys);
}

function isComplete(file: Tree): boolean {
  return file.get('services').children.every((one) => one.has('image', 'build', 'extends'));
}

function haveOneStem(a: Tree, b: Tree): boolean {
  const stemOf = ({ at }: Tree): string => baseName(at.file).replaceAll(MACHINE_WORDS, '');
  return folderOf(a.at.file) === folderOf(b.at.file) && stemOf(a) === stemOf(b);
}

/** Merging such files would replace one machine's server by the other's, or publish one port twice. */
function areOfTwoMachines(a: Tree, b: Tree): boolean {
  const isCandidate = (one: Tree): boolean =>
    isComplete(one) && !DEFAULT_FILE.test(baseName(one.at.file));
  if (a === b || !haveOneStem(a, b) || !isCandidate(a) || !isCandidate(b)) return false;
  const usedBy = (file: Tree): ReadonlySet<string> =>
    new Set(file.get('services').entries.flatMap(([name, one]) => [name, ...claimsOf(one)]));
  return !usedBy(a).isDisjointFrom(usedBy(b));
}

/** Whether a file only changes services of another: it lacks an image, or has only some of that file's services. */
function isOverrideOf(base: Tree, file: Tree): boolean {
  const all = base.get('services').entries;
  const own = file.get('services').entries;
  const isPart =
    own.length < all.length && own.every(([name]) => all.some(([other]) => other === name));
  return isPart || !isComplete(file);
}

/** A complete file in another folder is another project, such as that of another machine. */
function namedStacks(files: readonly Tree[]): readonly Stack[] {
  const projects: Tree[][] = [];
  for (const file of files) {
    const isLayer = ([base]: Stack): boolean =>
      base !== undefined &&
      (folderOf(base.at.file) === folderOf(file.at.file) || isOverrideOf(base, file));
    const project = projects.findLast(isLayer);
    if (project === undefined) projects.push([file]);
    else project.push(file);
  }
  return projects.flatMap((project) =>
    stacksOf(project.map((tree) => ({ tree, isOrdered: true, isFragment: false }))),
  );
}

/** `docker compose up` uses the default file with its override file. Any other override is given with `-f`. */
function stacksInFolder(files: readonly Tree[]): readonly Stack[] {
  const roleOf = ({ at }: Tree) => DEFAULT_FILE.exec(baseName(at.file));
  const base =
    files.find((file) => roleOf(file) !== null && !roleOf(file)?.[1]) ??
    files.find((file) => !isOverrideOf(file, file));
  if (base === undefined) return files.map((file) => [file]);
  const overrides = files.filter((file) => roleOf(file)?.[1]);
  const others = files.filter((file) => file !== base && !overrides.includes(file));
  return [
    [base, ...overrides],
    ...others.map((file) =>
      isOverrideOf(base, file) && !restates(base, file) ? [base, file] : [file],
    ),
  ];
}
