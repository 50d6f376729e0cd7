/** Finds the Helm releases in values files and umbrella charts. */
import type { Fact } from '../../texts/TextReading.ts';
import type { Project } from '../Project.ts';
import { otherProductOf } from '../container/leftOut.ts';
import { untestedAt } from '../problemAt.ts';
import { layerFacts, stacksOf, type Layer } from '../stacks.ts';
import { mapStrings, mergeTrees, type Tree } from '../../../../model/formats/yaml/Tree.ts';
import {
  chartNamed,
  chartOfOption,
  chartOfValues,
  NAMES_SERVER,
  type Chart,
  type ChartOption,
} from './charts.ts';
import { chartVersionOf } from './chartVersion.ts';
import type { ProductRelease } from './Product.ts';
import { folderOf, baseName, pathInside } from '../../../../model/base/paths.ts';

type Installed = Omit<ProductRelease, 'project' | 'resources'>;

export interface ChartRelease extends Installed {
  readonly chart: Chart;
  readonly facts: readonly Fact[];
}

/** The keys that name a chart. */
export interface ChartReference {
  readonly name: Tree;
  readonly repository: string;
  readonly version: Tree;
}

interface Surroundings extends Pick<ProductRelease, 'owner' | 'scope'> {
  /** The Chart.yaml, whose dependencies name the subcharts. */
  readonly chart?: Tree | undefined;
  /** Receives the blocks that seem to deploy a server but were not recognized. */
  readonly facts: Fact[];
}

const DEPTH_MAX = 3;

/** Returns fresh trees, because each release records on its own which keys it has read. */
export function mergedValues(layers: readonly Tree[], empty: Tree): Tree {
  const maps = layers.filter(({ isMap }) => isMap);
  return mapStrings(
    maps.length === 0 ? empty : maps.reduce((base, over) => mergeTrees(base, over)),
    String,
  );
}

export function releasesOfValues(
  files: readonly Omit<Layer, 'isFragment'>[],
  charts: readonly Tree[],
  project: Project,
): readonly ChartRelease[] {
  const named =
    project.options.chart === undefined ? undefined : chartOfOption(project.options.chart);
  const find = (values: Tree, facts: Fact[], option?: ChartOption): readonly ChartRelease[] => {
    const { file } = values.at;
    const chart = charts.findLast(({ at }) => pathInside(folderOf(at.file), file) !== null);
    const hint = `${baseName(folderOf(file))} ${baseName(file)}`;
    const around = { owner: values, scope: file, chart, facts };
    return option === undefined
      ? releasesIn(values, hint, around, 0)
      : releasesOfOption(values, hint, around, option);
  };
  // A folder may hold any other YAML, which the option must not turn into a release.
  const isValues = ({ tree, isOrdered }: Omit<Layer, 'isFragment'>): boolean =>
    isOrdered || files.length === 1 || /values/i.test(baseName(tree.at.file));
  // Sorting the documents into layers compares each with every other.
  project.budget.spend(2 * files.length ** 2, files.at(-1)?.tree.at);
  const found = new Map(
    files.map((one) => [
      one.tree,
      find(mapStrings(one.tree, String), [], isValues(one) ? named : undefined),
    ]),
  );
  const isNear = ({ at }: Tree): boolean =>
    [...found].some(
      ([other, { length }]) => length > 0 && pathInside(folderOf(other.at.file), at.file) !== null,
    );
  // In a folder, a file that is recognized as nothing is a layer only if its name says so.
  const layers = files
    .map((one) => ({ ...one, isFragment: found.get(one.tree)?.length === 0 }))
    .filter(
      (one) => !one.isFragment || isValues(one) || (isNear(one.tree) && sharesKey(one.tree, found)),
    );
  const kindOf = ({ tree }: Layer): string => kindOfLayer(tree, found);
  const kinds = new Set(layers.map(kindOf).filter((kind) => kind !== ''));
  const groups =
    kinds.size < 2
      ? [layers]
      : [...kinds].map((kind) => layers.filter((one) => [kind, ''].includes(kindOf(one))));
  const stacks = groups.flatMap(stacksOf);
  for (const { tree } of files)
    if (!stacks.some((stack) => stack.includes(tree))) find(tree, project.facts);
  return stacks.flatMap((stack) => {
    const layered = layerFacts(stack);
    for (const { at } of stack) project.layers.add(at.file);
    return find(mergedValues(stack, stack[0] as Tree), project.facts, named).map((release) => ({
      ...release,
      facts: layered,
    }));
  });
}

/** The option names the chart of the whole file, unless the file has that chart as a subchart. */
function releasesOfOption(
  values: Tree,
  hint: string,
  around: Surroundings,
  { chart, version: constraint }: ChartOption,
): readonly ChartRelease[] {
  const version = chartVersionOf(constraint, values.at);
  const facts: Fact[] = [];
  const found = releasesIn(mapStrings(values, String), hint, { ...around, facts }, 0);
  if (!found.some((one) => one.alias !== undefined && (one.chart === chart || one.isNamed))) {
    const { owner, scope } = around;
    const name = nameOfValues(values, chart);
    return [{ chart, name, values, owner, scope, version, isNamed: true, facts: [] }];
  }
  around.facts.push(...facts);
  return found.map((one) =>
    one.chart === chart ? { ...one, version: version ?? one.version, isNamed: true } : one,
  );
}

/** `sentinel.enabled` suggests Bitnami's chart, but OT-Container-Kit's redis-replication has that key too. */
function kindOfLayer(tree: Tree, found: ReadonlyMap<Tree, readonly ChartRelease[]>): string {
  const chart = found.get(tree)?.find(({ alias }) => alias === undefined)?.chart ?? '';
  const kind = chart.replace('valkey', 'redis');
  const isAmbiguous =
    kind === 'redis' &&
    !tree.has(
      'architecture',
      'auth',
      'master',
      'primary',
      'replica',
      'cluster',
      'commonConfiguration',
    ) &&
    [...found.values()].flat().some((one) => one.chart === 'RedisReplication');
  return isAmbiguous ? 'RedisReplication' : kind;
}

function sharesKey(tree: Tree, found: ReadonlyMap<Tree, readonly ChartRelease[]>): boolean {
  return [...found].some(
    ([other, { length }]) => length > 0 && tree.entries.some(([key]) => other.has(key)),
  );
}

function releasesIn(
  values: Tree,
  hint: string,
  around: Surroundings,
  depth: number,
): readonly ChartRelease[] {
  const { owner, scope, facts } = around;
  const dependencies = depth === 0 ? (around.chart?.get('dependencies').items ?? []) : [];
  const declared = dependencies.filter((one) => NAMES_SERVER.test(one.get('name').peek));
  const keyOf = (dependency: Tree): string =>
    dependency.get('alias').peek || dependency.get('name').peek;
  const chart = declared.length > 0 ? null : chartOfValues(values, hint);
  const alias = depth === 0 ? undefined : hint;
  if (values.get('enabled').flag() === false) return [];
  if (chart !== null) {
    // The values may lie in a copy of the chart itself.
    const isCopy = depth === 0 && around.chart?.get('name').peek === chart.replace('-helm', '');
    const key = isCopy && around.chart?.has('appVersion') ? around.chart.get('version') : undefined;
    const version = key && chartVersionOf(key.peek, key.at);
    const name = alias ?? nameOfValues(values, chart);
    return [{ chart, name, alias, values, owner, scope, version, facts: [] }];
  }
  const named = declared.flatMap((one) => {
    const name = keyOf(one);
    const reference = {
      name: one.get('name'),
      repository: one.get('repository').peek,
      version: one.get('version'),
    };
    const isOff = values.get(one.get('condition').peek.split(',')[0] ?? '').flag() === false;
    return isOff
      ? []
      : namedRelease(
          reference,
          { name, alias: name, values: values.child(name), owner, scope },
          facts,
        );
  });
  const others =
    depth === DEPTH_MAX
      ? []
      : values.entries.filter(([key, one]) => one.isMap && !declared.map(keyOf).includes(key));
  const found = others.flatMap(([key, one]) => releasesIn(one, key, around, depth + 1));
  const isUnknown =
    depth > 0 &&
    found.length === 0 &&
    (NAMES_SERVER.test(hint) || otherProductOf(hint) !== undefined) &&
    !/export|insight|command|operator|external/i.test(hint);
  if (isUnknown && (values.get('enabled').flag() || values.has('image', 'replicas', 'persistence')))
    facts.push(untestedAt('unknownPart', values.path, values.at, { name: values.path }));
  return [...named, ...found];
}

function nameOfValues(values: Tree, chart: Chart): string {
  const own = values.entries.find(([key]) => /^redis[A-Z]/.test(key))?.[1].get('name').peek;
  return (
    values.get('fullnameOverride').peek ||
    own ||
    chart
      .replace('-helm', '')
      .replace(/(?<=.)[A-Z]/, '-$&')
      .toLowerCase()
  );
}

/** Any other chart may have supported ones as its subcharts. */
export function namedRelease(
  { name, repository, version }: ChartReference,
  release: Installed,
  facts: Fact[],
): readonly ChartRelease[] {
  const chart = chartNamed(name.peek, repository, release.values);
  if (chart === null && otherProductOf(name.peek) === undefined)
    return releasesIn(release.values, name.peek, { ...release, facts }, 0);
  const tag = /:([^:/]+)$/.exec(name.peek)?.[1] ?? '';
  if (chart !== null && chart !== 'other')
    return [
      {
        ...release,
        chart,
        version: chartVersionOf(version.peek || tag, version.at),
        isNamed: true,
        facts: [],
      },
    ];
  const source = `${repository}/${name.peek}`.replace(/^.*@|^\//, '');
  facts.push(untestedAt('unknownPart', release.name, name.at, { name: source }));
  return [];
}
