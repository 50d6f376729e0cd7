/** Finds the Helm releases that Argo CD, Flux, k3s and helmfile install. */
import { baseName } from '../../shell/paths.ts';
import type { Fact } from '../../texts/TextReading.ts';
import { kindOf, nameOf, namespaceOf, type Resources } from '../kubernetes/Resources.ts';
import type { Project } from '../Project.ts';
import { problemAt } from '../Refusal.ts';
import { parseEmbedded, parseYaml } from '../yaml/parseYaml.ts';
import { Tree } from '../yaml/Tree.ts';
import { mergedValues, namedRelease, type ChartReference, type ChartRelease } from './releases.ts';

interface Installation extends ChartReference {
  readonly release?: string;
  /** The values in their order. A fact stands for values that were not provided. */
  readonly layers: readonly (Tree | Fact)[];
}

export function releasesOfResource(
  owner: Tree,
  resources: Resources,
  project: Project,
): readonly ChartRelease[] {
  return installationsOf(owner, resources, project).flatMap(({ layers, release, ...reference }) => {
    const trees = layers.filter((one) => one instanceof Tree);
    const facts = layers.filter((one): one is Fact => !(one instanceof Tree));
    const name = release || nameOf(owner) || baseName(reference.name.peek);
    const installed = {
      name,
      values: mergedValues(trees, owner.get('spec.values')),
      owner,
      scope: namespaceOf(owner),
    };
    const found = namedRelease(reference, installed, project.facts);
    for (const { at } of found.length > 0 ? trees : []) project.layers.add(at.file);
    return found.map((one) => ({ ...one, facts }));
  });
}

function k3sChart(spec: Tree): Installation {
  const layers = [
    parseEmbedded(spec.get('valuesContent')),
    ...spec.get('set').entries.map((entry) => parameter(...entry)),
  ];
  return {
    name: spec.get('chart'),
    repository: spec.get('repo').peek,
    version: spec.get('version'),
    layers,
  };
}

function installationsOf(
  resource: Tree,
  resources: Resources,
  project: Project,
): readonly Installation[] {
  const spec = resource.get('spec');
  const file = (path: Tree): Tree | Fact => {
    const text = project.open(path.at.file, path.peek) ?? project.sameName(path.peek);
    return (
      (text && parseYaml(text.at.file, text.text, path.parts.budget)[0]) ?? missing(path, path.peek)
    );
  };
  const set = (list: Tree) =>
    list.items.map((one) => parameter(one.get('name').peek, one.get('value')));
  switch (kindOf(resource)) {
    case 'Application':
      return [spec.get('source'), ...spec.get('sources').items].map((source) => {
        const helm = source.get('helm');
        const inline = helm.has('valuesObject')
          ? helm.get('valuesObject')
          : parseEmbedded(helm.get('values'));
        const isChart = source.has('chart') || /bitnami|dandydev/i.test(source.get('repoURL').peek);
        return {
          name: source.get(isChart && !source.has('chart') ? 'path' : 'chart'),
          repository: source.get('repoURL').peek,
          version: source.get('targetRevision'),
          release: helm.get('releaseName').peek,
          layers: [
            ...helm.get('valueFiles').items.map(file),
            inline,
            ...set(helm.get('parameters')),
          ],
        };
      });
    case 'HelmRelease':
      return [fluxRelease(resource, resources)];
    case 'HelmChart':
      return [k3sChart(spec)];
    default:
      return resource
        .get('releases')
        .items.filter((one) => one.get('installed').flag() !== false)
        .map((one) => ({
          name: one.get('chart'),
          repository: '',
          version: one.get('version'),
          release: one.get('name').peek,
          layers: [
            ...one.get('values').items.map((item) => (item.isMap ? item : file(item))),
            ...set(one.get('set')),
          ],
        }));
  }
}

function fluxRelease(resource: Tree, resources: Resources): Installation {
  const spec = resource.get('spec');
  const chart = spec.get(spec.has('chart.spec') ? 'chart.spec' : 'chart');
  const reference = spec.has('chartRef') ? spec.get('chartRef') : chart.get('sourceRef');
  const source = resources.all.find(
    (one) =>
      kindOf(one) === reference.get('kind').peek && nameOf(one) === reference.get('name').peek,
  );
  const url = source?.get('spec.url');
  return {
    name: spec.has('chartRef')
      ? (url ?? reference.get('name'))
      : chart.get(chart.has('chart') ? 'chart' : 'name'),
    repository: url?.peek ?? reference.get('name').peek + chart.get('repository').peek,
    version:
      ['tag', 'semver', 'digest', 'commit']
        .map((key) => source?.get('spec.ref').get(key))
        .find((one) => one?.isPresent) ?? chart.get('version'),
    layers: [
      ...spec.get('valuesFrom').items.flatMap((one) => valuesFrom(one, resource, resources)),
      spec.get('values'),
    ],
  };
}

function missing(key: Tree, name: string): Fact {
  return problemAt('warning', 'unknownValues', name, key.at, { name });
}

/** A reference with a target sets a single value, which is usually a password. */
function valuesFrom(reference: Tree, owner: Tree, resources: Resources): readonly (Tree | Fact)[] {
  const [kind, name] = [reference.get('kind').peek, reference.get('name').peek];
  const holder = resources.find(kind, name, owner);
  const text = holder
    ?.get(holder.has('stringData') ? 'stringData' : 'data')
    .child(reference.get('valuesKey').peek || 'values.yaml');
  if (/password/i.test(reference.get('targetPath').peek)) return [];
  const values =
    text === undefined || reference.has('targetPath') ? undefined : parseEmbedded(text);
  return [values?.isMap ? values : missing(reference, `${kind}/${name}`)];
}

/** Turns `--set a.b=value` into the values that it stands for. Helm reads such a value as if it were unquoted. */
function parameter(path: string, value: Tree): Tree {
  const keys = path.split(/(?<!\\)\./);
  const leaf = value.with({ path, syntax: undefined });
  return keys.reduceRight(
    (inner, key, at) =>
      new Tree({
        content: new Map([[key, inner]]),
        path: keys.slice(0, at).join('.'),
        at: value.at,
      }),
    leaf,
  );
}
