/** Applies the namespace and the labels of a kustomization to the resources that it lists. */
import { folderOf, joinPath, pathInside } from '../../../../model/base/paths.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';

/** @param kustomizations an outer one is applied after those in its subfolders */
export function kustomized(resource: Tree, kustomizations: readonly Tree[]): Tree {
  return kustomizations
    .filter((one) => lists(one, resource))
    .toSorted((a, b) => folderOf(b.at.file).length - folderOf(a.at.file).length)
    .reduce(apply, resource);
}

function lists(kustomization: Tree, { at }: Tree): boolean {
  const folder = folderOf(kustomization.at.file);
  return kustomization
    .get('resources')
    .items.some(({ peek }) => pathInside(joinPath(folder, peek), joinPath('', at.file)) !== null);
}

/** A selector gets the same labels as the pods, and so still selects the same ones. */
function apply(resource: Tree, kustomization: Tree): Tree {
  const namespace = kustomization.get('namespace');
  const ofPods = kustomization
    .get('labels')
    .items.filter(
      (one) => one.get('includeSelectors').flag() || one.get('includeTemplates').flag(),
    );
  const labels = [kustomization.get('commonLabels'), ...ofPods.map((one) => one.get('pairs'))];
  const start = resource.has('spec.template') ? ['spec', 'template'] : [];
  return labels
    .flatMap(({ entries }) => entries)
    .reduce(
      (tree, [key, value]) => withValue(tree, [...start, 'metadata', 'labels', key], value),
      namespace.isEmpty ? resource : withValue(resource, ['metadata', 'namespace'], namespace),
    );
}

/** The maps on the way keep their places, so that findings and edits still refer to the resource's own file. */
function withValue(tree: Tree, [key, ...rest]: readonly string[], value: Tree): Tree {
  if (key === undefined) return tree.with({ content: value.peek, syntax: undefined });
  const changed = withValue(tree.child(key), rest, value);
  return tree.with({ content: new Map([...tree.entries, [key, changed]]) });
}
