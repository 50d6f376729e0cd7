/** Resolves the workloads of Kubernetes manifests, and the pods that `kubectl get` lists. */
import { NODES_MAX } from '../../../../model/protocol/limits.ts';
import type { Fact } from '../../texts/TextReading.ts';
import { isServerImage, leftOut, otherProductOf } from '../container/leftOut.ts';
import { startPod, type StartedPod } from '../container/startPod.ts';
import { secondsAt } from '../lifecycle/readProbe.ts';
import { delayedPodStartMs, isSplitBrainFix } from '../lifecycle/splitBrainFix.ts';
import { ASSUMED_MACHINES, checkedCount, unknownKeys, type Project } from '../Project.ts';
import { unexaminedChart } from '../products/renderedChart.ts';
import { problemAt, untestedAt } from '../problemAt.ts';
import {
  joinLifecycles,
  joinResolved,
  type Placement,
  type Pod,
  type PodProcess,
  type ResolvedFiles,
} from '../Workload.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { readNetworkRules } from './networkPolicies.ts';
import { readNamedPorts, podContainers } from './podContainers.ts';
import { podPlacement } from './podPlacement.ts';
import { proxyFacts } from './proxyFacts.ts';
import { kindOf, nameOf, namespaceOf, type Resources } from './Resources.ts';
import { readServices, selects, selectsByOrdinal, type PodService } from './services.ts';

const CONTROLLERS =
  /^(?:StatefulSet|Deployment|ReplicaSet|ReplicationController|DaemonSet|DeploymentConfig|Job)$/;
/** These kinds may name a server's image without deploying a server. */
const NO_SERVERS =
  /Job$|^(?:ControllerRevision|CustomResourceDefinition|Application.*|Helm.*|Kustomization|Image.*|Workflow.*|Task|)$/;
const IRRELEVANT = `apiVersion kind metadata status spec.selector spec.serviceName spec.podManagementPolicy spec.*trategy
  spec.revisionHistoryLimit spec.progressDeadlineSeconds spec.persistentVolumeClaimRetentionPolicy
  spec.triggers spec.template.metadata`;
const IRRELEVANT_IN_POD = `activeDeadlineSeconds automountServiceAccountToken dns* enableServiceLinks ephemeralContainers hostAliases hostIPC
  hostPID hostUsers imagePullSecrets os overhead preemptionPolicy priority* readinessGates resourceClaims runtimeClassName
  schedulerName securityContext serviceAccount* setHostnameAsFQDN shareProcessNamespace subdomain tolerations`;
/** A count that is not understood is reported, and this many pods are enough for any mode. */
const ASSUMED_PODS = 6;

/** A pod as its manifest or its controller's template describes it. */
interface Instance {
  readonly name: string;
  readonly owner: Tree;
  readonly spec: Tree;
  readonly labels: ReadonlyMap<string, string | null>;
  /** The pod in the output of `kubectl get`, which says where it runs. */
  readonly running: Tree | undefined;
}

/** @param isManaged whether an operator's resource in the input already describes a workload */
export function readManifests(
  resources: Resources,
  project: Project,
  isManaged: (resource: Tree) => boolean,
): ResolvedFiles {
  const groups = new Map<Tree | string, Tree[]>();
  for (const resource of resources.all) {
    const kind = kindOf(resource);
    const isTest = resource.get('metadata.annotations').child('helm.sh/hook').peek.includes('test');
    const isKnown = resource.has('spec.containers')
      ? kind === 'Pod'
      : CONTROLLERS.test(kind) && resource.has('spec.template.spec.containers');
    if (
      !isKnown &&
      !isTest &&
      !isManaged(resource) &&
      !NO_SERVERS.test(kind) &&
      (hasServerImage(resource) || otherProductOf(kind))
    ) {
      const name = nameOf(resource);
      project.facts.push(untestedAt('unknownPart', name, resource.at, { name: `${kind} ${name}` }));
    }
    if (!isKnown || isTest) continue;
    const top = topOwner(resource, resources);
    const absent =
      top === resource && kind === 'Pod' ? ownerOf(resource)?.get('name').peek : undefined;
    const key = absent ? `${namespaceOf(resource)}/${absent}` : top;
    if (!isManaged(top))
      groups.set(key, [...(groups.get(key) ?? []), ...(kind === 'Pod' ? [resource] : [])]);
  }
  return joinResolved(
    [...groups].map(([key, pods]) =>
      typeof key === 'string' || kindOf(key) === 'Pod'
        ? readWorkload(
            typeof key === 'string' ? key.replace(/^.*\//s, '') : nameOf(key),
            pods.map(listedPod),
            resources,
            project,
          )
        : readWorkload(nameOf(key), templatePods(key, pods), resources, project),
    ),
  );
}

function hasServerImage(tree: Tree): boolean {
  return (
    tree.entries.some(([key, { peek }]) => key === 'image' && isServerImage(peek)) ||
    tree.children.some(hasServerImage)
  );
}

function ownerOf(resource: Tree): Tree | undefined {
  return resource.get('metadata.ownerReferences').items[0];
}

/** The pods of a Deployment name its ReplicaSet, which the input may lack. */
function topOwner(resource: Tree, resources: Resources, depth = 0): Tree {
  const [kind = '', name = ''] = ['kind', 'name'].map((key) => ownerOf(resource)?.get(key).peek);
  const deployment =
    kind === 'ReplicaSet'
      ? resources.find('Deployment', name.replace(/-\w+$/, ''), resource)
      : undefined;
  const owner =
    depth > 3 || name === '' ? undefined : (resources.find(kind, name, resource) ?? deployment);
  return owner === undefined ? resource : topOwner(owner, resources, depth + 1);
}

function labelsOf(metadata: Tree): readonly (readonly [string, string])[] {
  return metadata.get('labels').entries.map(([key, { peek }]) => [key, peek]);
}

function listedPod(pod: Tree): Instance {
  return {
    name: nameOf(pod),
    owner: pod,
    spec: pod.get('spec'),
    labels: new Map(labelsOf(pod.get('metadata'))),
    running: pod,
  };
}

function templatePods(owner: Tree, running: readonly Tree[]): readonly Instance[] {
  const template = owner.get('spec.template');
  const stated = owner.get('spec.replicas');
  const isDaemon = kindOf(owner) === 'DaemonSet';
  const count =
    stated.count() ??
    (isDaemon ? running.length || ASSUMED_MACHINES : stated.isEmpty ? 1 : ASSUMED_PODS);
  const first = owner.get('spec.ordinals.start').count() ?? 0;
  return Array.from({ length: Math.min(Math.max(1, count), NODES_MAX + 1) }, (_, at) => {
    const name = `${nameOf(owner)}-${first + at}`;
    const own = [
      ['statefulset.kubernetes.io/pod-name', name],
      ['apps.kubernetes.io/pod-index', String(first + at)],
    ] as const;
    const labels = new Map([...labelsOf(template.get('metadata')), ...own]);
    const listed =
      kindOf(owner) === 'StatefulSet' ? running.find((pod) => nameOf(pod) === name) : running[at];
    return { name, owner, spec: template.get('spec'), labels, running: listed };
  });
}

function start(
  workload: string,
  instance: Instance,
  ordinal: number,
  resources: Resources,
  project: Project,
): StartedPod {
  const { owner, spec, name } = instance;
  const { containers, initContainers } = podContainers({ ...instance, resources, project });
  const substitute = (path: string) => resources.namesake(path, owner) ?? project.namesake(path);
  // Only the pods of a StatefulSet have an ordinal in their name.
  const isNumbered = /^(?:StatefulSet|Pod)$/.test(kindOf(owner));
  const hostname = spec.get('hostname').text() ?? (isNumbered ? name : `${name}x`);
  const pod = startPod(
    workload,
    containers,
    { project, hostname, before: initContainers, substitute },
    ordinal,
  );
  const others = spec
    .get('containers')
    .items.filter((_, at) => !pod.processes.some(({ image }) => image === containers[at]?.image));
  for (const container of [...others, ...spec.get('initContainers').items]) container.ignore();
  const scope = namespaceOf(owner);
  return { ...pod, calls: pod.calls.map((call) => ({ ...call, from: name, scope })) };
}

function readWorkload(
  name: string,
  instances: readonly Instance[],
  resources: Resources,
  project: Project,
): ResolvedFiles {
  const [first] = instances;
  if (first === undefined) return { workloads: [], calls: [] };
  const { owner } = first;
  const pilot = start(name, first, 0, resources, project);
  if (pilot.processes.length === 0 || kindOf(owner) === 'Job') {
    const { containers } = podContainers({ ...first, resources, project });
    const container = containers.find(({ image }) => otherProductOf(image)) ?? containers[0];
    const problems = pilot.facts.filter(({ severity }) => severity !== undefined);
    if (container !== undefined && kindOf(owner) !== 'Job')
      project.facts.push(
        ...(problems.length > 0 ? problems : leftOut({ ...container, name }, false)),
      );
    project.facts.push(...proxyFacts(name, owner, resources));
    return { workloads: [], calls: pilot.calls };
  }
  const count = owner.get('spec.replicas');
  if (checkedCount(count.count() ?? instances.length, count.at) === 0) {
    if (kindOf(owner) !== 'ReplicaSet')
      project.facts.push(problemAt('warning', 'noInstances', name, count.at, { name }));
    return { workloads: [], calls: [] };
  }
  const started = instances.map((one, at) =>
    at === 0 ? pilot : start(name, one, at, resources, project),
  );
  const services = readServices(owner, resources);
  const pods = instances.map((one, at) => podOf(one, started[at] ?? pilot, services));
  const placements = instances.map((one) => podPlacement(one.spec.ignore(IRRELEVANT_IN_POD)));
  const workload = {
    name,
    at: count.isPresent ? count.at : owner.at,
    scope: namespaceOf(owner),
    release:
      first.labels.get('app.kubernetes.io/instance') ?? first.labels.get('release') ?? undefined,
    pods,
    placement: withExclusivePorts(placements[0] as Placement, first, pods),
    ...(kindOf(owner) !== 'Pod' && { count }),
    knowsAllHosts: pods.some(({ hostnames }) =>
      services.some(({ name: one }) => hostnames.includes(one)),
    ),
    services,
    network: readNetworkRules(resources, owner),
    facts: [...started.flatMap(({ facts }) => facts), ...factsOf(name, instances)],
  };
  return { workloads: [workload], calls: started.flatMap(({ calls }) => calls) };
}

function podOf(
  { name, owner, spec, labels, running }: Instance,
  { processes }: StartedPod,
  services: readonly PodService[],
): Pod {
  const own = services.filter((service) => selects(service, { labels }));
  const addresses = [
    ...own.map(({ clusterIp }) => clusterIp),
    running?.get('status.podIP').peek ?? '',
  ];
  const isSingle = (owner.get('spec.replicas').count() ?? 1) === 1;
  const machine = running?.get('spec.nodeName').text() ?? spec.get('nodeName').text();
  return {
    name,
    hostnames: [
      ...own.map((one) => one.name),
      ...addresses,
      spec.get('hostname').peek,
      `${name}x`,
      nameOf(owner),
    ].filter((one) => one !== ''),
    labels,
    processes: processes.map((one) => inPod(one, name, owner, spec)),
    machine,
    namespace: namespaceOf(owner),
    subdomain: owner.get('spec.serviceName').peek || spec.get('subdomain').peek,
    mappedHosts: new Map(
      spec
        .get('hostAliases')
        .items.flatMap((alias) =>
          alias.get('hostnames').items.map(({ peek }) => [peek, alias.get('ip').peek] as const),
        ),
    ),
    namedPorts: readNamedPorts(spec),
    hasHostNetwork: spec.get('hostNetwork').flag() === true,
    hasOwnService: own.some(
      (one) => one.reach !== 'headless' && (isSingle || selectsByOrdinal(one)),
    ),
  };
}

/** Adds what the controller, the pod's other containers and the chart's version mean for a restart. */
function inPod(process: PodProcess, name: string, owner: Tree, spec: Tree): PodProcess {
  const minReadyMs = secondsAt(owner.get('spec.minReadySeconds'));
  if (process.lifecycle === undefined) return process;
  const options = {
    ...(minReadyMs !== undefined && { minReadyMs }),
    ...(spec.get('containers').items.some(isSplitBrainFix) && {
      podStartMs: delayedPodStartMs(spec.get('terminationGracePeriodSeconds')),
    }),
  };
  const guesses = unexaminedChart(name, owner, spec) ? [{ part: 'startRole' } as const] : [];
  return { ...process, lifecycle: joinLifecycles([process.lifecycle, { options, guesses }]) };
}

/** A machine runs one pod of a DaemonSet, and one pod that takes a given port of the machine. */
function withExclusivePorts(
  placement: Placement,
  { owner, spec }: Instance,
  pods: readonly Pod[],
): Placement {
  const ports = spec.get('containers').items.flatMap((one) => one.get('ports').items);
  const isExclusive =
    kindOf(owner) === 'DaemonSet' ||
    ports.some((one) => one.has('hostPort') || pods[0]?.hasHostNetwork);
  const rule = {
    topology: 'machine',
    max: () => 1,
    selects: (_: Pod, other: Pod) => pods.includes(other),
  } as const;
  return isExclusive ? { ...placement, rules: [...placement.rules, rule] } : placement;
}

function factsOf(name: string, instances: readonly Instance[]): readonly Fact[] {
  const [{ owner, spec, running }] = instances as [Instance];
  const isGuessed = kindOf(owner) === 'DaemonSet' && running === undefined;
  const stopped = instances.flatMap((one) => {
    const phase = one.running?.get('status.phase');
    return phase?.peek && phase.peek !== 'Running'
      ? [
          problemAt('error', 'podNotRunning', one.name, phase.at, {
            name: one.name,
            phase: phase.peek,
          }),
        ]
      : [];
  });
  return [
    ...(isGuessed
      ? [
          problemAt('warning', 'unknownCount', name, owner.at, {
            name,
            count: instances.length,
          }),
        ]
      : []),
    ...stopped,
    ...[unexaminedChart(name, owner, spec) ?? []].flat(),
    ...[...new Set(instances.map((one) => one.owner))].flatMap((one) =>
      unknownKeys(name, one.ignore(IRRELEVANT)),
    ),
  ];
}
