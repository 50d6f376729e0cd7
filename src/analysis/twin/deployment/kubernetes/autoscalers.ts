/** Reports the autoscalers that can change the number of servers or Sentinels. The twin has the number in the files. */
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { isServer, membersOf } from '../assemble/Member.ts';
import { problemAt } from '../problemAt.ts';
import type { DeployedWorkload, ResolvedFiles } from '../Workload.ts';
import { kindOf, mayShareNamespace, nameOf, namespaceOf, type Resources } from './Resources.ts';

/** The words that charts and operators add to the name of a release or a resource. */
const ADDED_WORD =
  /^(?:rf[rs]|redis|valkey|ha|cluster|node|server|shard|master|primary|replicas?|leader|follower|sentinel|\d+)$/;
/** A values file does not state the name of its release, so any of the charts' workloads may be its own. */
const CHART_WORKLOAD = /(?:redis|valkey)-(?:cluster|node|master|primary|replicas|ha-server)$/;

export function withAutoscalers(
  { workloads, calls }: ResolvedFiles,
  resources: Resources,
): ResolvedFiles {
  const scalers = ['HorizontalPodAutoscaler', 'ScaledObject'].flatMap((kind) =>
    resources.inAnyNamespace(kind),
  );
  const scaled = Map.groupBy(scalers, (scaler) => findTarget(scaler, workloads, resources));
  const withFacts = (workload: DeployedWorkload): DeployedWorkload => {
    const { name, pods } = workload;
    const facts = (scaled.get(workload) ?? []).map((scaler) => {
      const min = scaler.get('spec.minReplicas').peek || scaler.get('spec.minReplicaCount').peek;
      return problemAt('warning', 'unknownCount', name, scaler.at, {
        name,
        count: pods.length,
        scaler: nameOf(scaler),
        min: min || (kindOf(scaler) === 'ScaledObject' ? '0' : '1'),
        variant: 'autoscaler',
      });
    });
    return { ...workload, facts: [...workload.facts, ...facts] };
  };
  return { workloads: workloads.map(withFacts), calls };
}

function findTarget(
  scaler: Tree,
  all: readonly DeployedWorkload[],
  resources: Resources,
): DeployedWorkload | undefined {
  const name = scaler.get('spec.scaleTargetRef.name').peek;
  const workloads = all.filter(({ scope }) => mayShareNamespace(scope, namespaceOf(scaler)));
  const exact = workloads.find((one) => one.name === name);
  const target =
    resources.find('StatefulSet', name, scaler) ?? resources.find('Deployment', name, scaler);
  // A workload in the files belongs to an operator only if it names that owner.
  if (exact !== undefined || target?.has('metadata.ownerReferences') === false) return exact;
  const products = workloads.filter(({ product }) => product !== undefined);
  const named = products.filter(({ release = '' }) => stemOf(release) === stemOf(name));
  const candidates = named.length === 0 && CHART_WORKLOAD.test(name) ? products : named;
  const scalesSentinels = /^rfs-|-sentinel$/.test(name);
  const fitting = candidates.filter((one) => membersOf(one).some(isServer) !== scalesSentinels);
  const suffix = name.slice(name.lastIndexOf('-'));
  return fitting.find((one) => one.name.endsWith(suffix)) ?? fitting[0];
}

function stemOf(name: string): string {
  return name
    .split('-')
    .filter((word) => !ADDED_WORD.test(word))
    .join('-');
}
