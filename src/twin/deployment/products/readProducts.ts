/** Resolves every Helm release and every operator's resource of the input into workloads. */
import { kindOf, nameOf, namespaceOf, type Resources } from '../kubernetes/Resources.ts';
import type { Project } from '../Project.ts';
import { problemAt } from '../Refusal.ts';
import { joinResolved, type Resolved } from '../Workload.ts';
import type { Tree } from '../yaml/Tree.ts';
import { NAMES_SERVER, readChart } from './charts.ts';
import { kubeBlocks } from './kubeBlocks.ts';
import { hyperspike, spotahome, valkeyOperator } from './operators.ts';
import { opstree, OPSTREE_KINDS } from './opstree.ts';
import type { Release } from './Product.ts';
import type { ChartRelease } from './releases.ts';

/** Each row matches `group/kind`. */
const OPERATORS: readonly (readonly [RegExp, (release: Release) => Resolved | null])[] = [
  [/\/RedisFailover$/, spotahome],
  [/^valkey\.io\/ValkeyCluster$/, valkeyOperator],
  [/^hyperspike\.io\/Valkey$/, hyperspike],
  [/kubeblocks\.io\/Cluster$/, kubeBlocks],
];

export function readProducts(
  releases: readonly ChartRelease[],
  resources: Resources,
  project: Project,
): Resolved {
  const replications = [
    ...releases.filter(({ chart }) => chart === 'RedisReplication').map(({ name }) => name),
    ...resources.all.filter((one) => kindOf(one) === 'RedisReplication').map(nameOf),
  ];
  const charts = releases.map(({ chart, facts, ...release }) => {
    const { workloads, calls } = readChart(chart, { ...release, resources, project }, replications);
    return {
      calls,
      workloads: workloads.map((one) => ({ ...one, facts: [...facts, ...one.facts] })),
    };
  });
  const operators = resources.all.filter(isOperatorResource).flatMap((owner) => {
    const type = `${owner.get('apiVersion').peek.split('/')[0]}/${kindOf(owner)}`;
    const name = nameOf(owner);
    const release = {
      name,
      values: owner.get('spec'),
      owner,
      scope: namespaceOf(owner),
      resources,
      project,
    };
    const kind = OPSTREE_KINDS.find((one) => type.endsWith(`opstreelabs.in/${one}`));
    const read = OPERATORS.find(([pattern]) => pattern.test(type))?.[1];
    if (kind === undefined && read === undefined)
      project.facts.push(
        problemAt('warning', 'unknownPart', name, owner.at, { name: `${type} ${name}` }),
      );
    return (
      (kind === undefined ? read?.(release) : opstree(release, kind, false, replications)) ?? []
    );
  });
  return joinResolved([...charts, ...operators]);
}

/** Whether a resource asks an operator or a cloud provider for servers. */
export function isOperatorResource(resource: Tree): boolean {
  const kind = kindOf(resource);
  if (kind === 'Cluster') return resource.get('apiVersion').peek.includes('kubeblocks.io');
  return NAMES_SERVER.test(kind) && !/User|Backup|Restore|Node$|Database|ACL/.test(kind);
}
