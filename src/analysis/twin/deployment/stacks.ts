/** Decides which files are layers of one deployment. */
import { fact, type Fact } from '../texts/TextReading.ts';
import type { Tree } from '../../../model/formats/yaml/Tree.ts';
import { folderOf, baseName, pathInside } from '../../../model/base/paths.ts';

export interface Layer {
  readonly tree: Tree;
  /** Whether the user named the file, and thus its position among the others. */
  readonly isOrdered: boolean;
  /** Whether the layer describes nothing without another one. */
  readonly isFragment: boolean;
}

const ENVIRONMENT =
  /(?:^|[/._-])(prod|prd|stag|stg|dev|test|qa|uat|local|ci|preprod|sandbox|demo)(?:uction|ing|e|elopment)?(?=[/._-])/gi;
const BASE = /^values\.\w+$|(?:^|[._-])(?:base|common|defaults?|shared)[._-]/i;
const IN_ORDER = /^\d+[._-]|[._-]overrides?\./i;

/**
 * Files that the user names are layered in order, as with `-f`, unless their names show different
 * environments. In a folder, each file is layered over the base files beside it and above it.
 */
export function stacksOf(layers: readonly Layer[]): readonly (readonly Tree[])[] {
  const ordered = layers.filter(({ isOrdered }) => isOrdered);
  const environments = new Set(ordered.map(environmentOfLayer).filter((name) => name !== ''));
  const named =
    environments.size < 2
      ? [ordered]
      : [...environments].map((name) =>
          ordered.filter((one) => [name, ''].includes(environmentOfLayer(one))),
        );
  return [...named, ...stacksInFolders(layers.filter(({ isOrdered }) => !isOrdered))]
    .filter((stack) => stack.some(({ isFragment }) => !isFragment))
    .map((stack) => stack.map(({ tree }) => tree));
}

/** States the order of the files, if there are several. */
export function layerFacts(stack: readonly Tree[]): readonly Fact[] {
  const files = stack.map(({ at }) => baseName(at.file)).join(', ');
  return stack.length > 1 ? [fact('assumeLayers', { files })] : [];
}

/** Only the last folder counts, because the path may lead through a folder such as `test`. */
export function environmentOf(file: string): string {
  const end = `${baseName(folderOf(file))}/${baseName(file)}`;
  return [...end.matchAll(ENVIRONMENT)].at(-1)?.[1]?.toLowerCase() ?? '';
}

function environmentOfLayer({ tree }: Layer): string {
  return environmentOf(tree.at.file);
}

function stacksInFolders(layers: readonly Layer[]): readonly (readonly Layer[])[] {
  const nameOf = ({ tree }: Layer): string => baseName(tree.at.file);
  const homeOf = ({ tree }: Layer): string => folderOf(tree.at.file);
  const isBelow = (base: Layer, layer: Layer): boolean => {
    if (pathInside(homeOf(base), homeOf(layer)) === null || base === layer) return false;
    if (new Set([base, layer].map(environmentOfLayer).filter(Boolean)).size > 1) return false;
    const isEarlier = layers.indexOf(base) < layers.indexOf(layer);
    if (base.tree.at.file === layer.tree.at.file) return isEarlier && layer.isFragment;
    const isBeside = homeOf(base) === homeOf(layer);
    if (isBeside && [base, layer].every((one) => /^\d/.test(nameOf(one)))) return isEarlier;
    if (BASE.test(nameOf(base))) return !isBeside || !BASE.test(nameOf(layer)) || isEarlier;
    return (
      isBeside &&
      !base.isFragment &&
      !BASE.test(nameOf(layer)) &&
      (layer.isFragment || IN_ORDER.test(nameOf(layer)))
    );
  };
  // Unless a file overrides it for production, values.yaml may well be what production uses.
  const isReplaced = (base: Layer, other: Layer): boolean =>
    isBelow(base, other) &&
    (!/^values\.\w+$/.test(nameOf(base)) || /^(?:prod|prd|)$/.test(environmentOfLayer(other)));
  const tops = layers.filter((layer) => !layers.some((other) => isReplaced(layer, other)));
  return tops.map((top) => [
    ...layers
      .filter((base) => isBelow(base, top))
      .toSorted((a, b) => Number(isBelow(b, a)) - Number(isBelow(a, b))),
    top,
  ]);
}
