/** Reads the Services of a namespace, and decides which pods they select. */
import type { Place } from '../../../../model/formats/yaml/Place.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { kindOf, nameOf, namespaceOf, type Resources } from './Resources.ts';

export interface PodService {
  readonly name: string;
  readonly namespace: string;
  /** The place of the selector. */
  readonly at: Place;
  readonly selector: readonly (readonly [key: string, value: string])[];
  /** An `external` Service has a node port, a load balancer or an external IP address. */
  readonly reach: 'headless' | 'internal' | 'external';
  readonly clusterIp: string;
  /** The ports of the pods, as numbers or names. */
  readonly targetPorts: readonly string[];
  /** Whether pods may have other labels than the files show. */
  readonly areLabelsOpen: boolean;
  /** Whether the selector matches no pod or pod template in the files, including those without a server. */
  readonly selectsNothing: boolean;
}

const LITERAL = /^[\w./-]*$/;
/** Every workload of a namespace has the same Services, which are read only once. */
const READ = new WeakMap<Tree, PodService>();

/** Returns the Services with a selector that the pods of a workload can refer to. */
export function readServices(owner: Tree, resources: Resources): readonly PodService[] {
  return resources
    .ofKind('Service', owner)
    .filter((one) => one.get('spec.selector').entries.length > 0)
    .filter((one) => one.get('spec.type').peek !== 'ExternalName')
    .filter((one) => resources.find('Service', nameOf(one), owner) === one)
    .map((one) => READ.get(one) ?? readService(one, resources));
}

function readService(service: Tree, resources: Resources): PodService {
  const visible = resources.visibleFrom(service);
  const spec = service.get('spec');
  const selector = spec.get('selector').entries.map(([key, { peek }]) => [key, peek] as const);
  const clusterIp = spec.get('clusterIP').peek;
  const isExternal =
    /^(?:NodePort|LoadBalancer)$/.test(spec.get('type').peek) ||
    spec.get('externalIPs').items.length > 0;
  const read: PodService = {
    name: nameOf(service),
    namespace: namespaceOf(service),
    at: spec.get('selector').at,
    selector,
    reach: isExternal ? 'external' : clusterIp === 'None' ? 'headless' : 'internal',
    clusterIp,
    targetPorts: spec
      .get('ports')
      .items.map((port) => port.get('targetPort').peek || port.get('port').peek),
    areLabelsOpen:
      visible.some(mayLabelPods) || !selector.every(([, value]) => LITERAL.test(value)),
    selectsNothing: !visible.some((one) => maySelect(selector, one)),
  };
  READ.set(service, read);
  return read;
}

/** A controller adds labels of its own to each pod, and a variable may stand for any value. */
function maySelect(selector: PodService['selector'], owner: Tree): boolean {
  const pod = owner.has('spec.template') ? owner.get('spec.template') : owner;
  if (!pod.has('spec.containers')) return false;
  return selector.every(([key, value]) => {
    const own = pod.get('metadata.labels').child(key).peek;
    if (own === value || !LITERAL.test(own)) return true;
    return key.endsWith('/pod-name')
      ? value.startsWith(nameOf(owner))
      : /\/pod-index$|-hash$/.test(key);
  });
}

export function selects(
  { selector }: PodService,
  { labels }: { readonly labels: ReadonlyMap<string, string | null> },
): boolean {
  return selector.every(([key, value]) => labels.get(key) === value);
}

export function selectsByOrdinal({ selector }: PodService): boolean {
  return selector.some(([key]) => /\/pod-(?:name|index)$/.test(key));
}

/**
 * A sidecar with the right to change pods can move a label to the new master. That right comes from a rule, or from
 * one of Kubernetes's built-in roles. An operator or a release creates pods of its own.
 */
function mayLabelPods(resource: Tree): boolean {
  const hasAny = (list: Tree, words: RegExp): boolean =>
    list.items.some(({ peek }) => words.test(peek));
  const grantsPatch = (rule: Tree): boolean =>
    hasAny(rule.get('resources'), /^(?:pods|services|\*)$/) &&
    hasAny(rule.get('verbs'), /^(?:patch|update|\*)$/);
  return (
    /^(?:Redis|Valkey|HelmRelease$|Application$|Cluster$)/.test(kindOf(resource)) ||
    resource.get('rules').items.some(grantsPatch) ||
    /^(?:edit|admin|cluster-admin)$/.test(resource.get('roleRef.name').peek)
  );
}
