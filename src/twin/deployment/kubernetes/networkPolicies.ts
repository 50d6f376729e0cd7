/** Finds a network policy that may keep the pods of one workload from connecting to each other. */
import { BUS_PORT_OFFSET } from '../../../protocol/busPort.ts';
import type { Fact } from '../../texts/TextReading.ts';
import { enablesCluster, portOf, valueOf } from '../assemble/Member.ts';
import { problemAt } from '../Refusal.ts';
import type { Pod } from '../Workload.ts';
import type { Tree } from '../yaml/Tree.ts';
import { nameOf } from './Resources.ts';

const DIRECTIONS = [
  { type: 'Ingress', rules: 'spec.ingress', peers: 'from' },
  { type: 'Egress', rules: 'spec.egress', peers: 'to' },
] as const;

/**
 * Returns a warning for each direction in which a policy closes a port between the workload's pods.
 *
 * @param policies the NetworkPolicies of the workload's namespace
 */
export function findBlockingPolicies(
  name: string,
  [pod, other]: readonly Pod[],
  policies: readonly Tree[],
): readonly Fact[] {
  if (pod === undefined || other === undefined || pod.hasHostNetwork) return [];
  const ports = pod.processes.flatMap((process) => {
    const port = portOf(process);
    const [lines = []] = process.variants;
    if (port === null) return [];
    return enablesCluster(lines)
      ? [port, Number(valueOf(lines, 'cluster-port')) || port + BUS_PORT_OFFSET]
      : [port];
  });
  const own = policies.filter((one) => selects(one.get('spec.podSelector'), pod));
  return DIRECTIONS.flatMap(({ type, rules, peers }) => {
    const isolating = own.filter((one) =>
      one.get('spec.policyTypes').isEmpty
        ? type === 'Ingress' || !one.get(rules).isEmpty
        : one.get('spec.policyTypes').items.some(({ peek }) => peek === type),
    );
    const open = isolating
      .flatMap((one) => one.get(rules).items)
      .filter((rule) => allows(rule.get(peers), (peer) => selects(peer.get('podSelector'), pod)));
    const port = ports.find(
      (one) => !open.some((rule) => allows(rule.get('ports'), (entry) => hasPort(entry, one))),
    );
    const [first] = isolating;
    return first === undefined || port === undefined
      ? []
      : [
          problemAt('warning', 'unknownNetworkPolicy', name, first.at, {
            name,
            policy: nameOf(first),
            port: String(port),
          }),
        ];
  });
}

/** An empty list allows everything. */
function allows({ items }: Tree, test: (item: Tree) => boolean): boolean {
  return items.length === 0 || items.some(test);
}

/** Only `matchLabels` is compared, so any expression counts as a match. */
function selects(selector: Tree, { labels }: Pod): boolean {
  return selector.get('matchLabels').entries.every(([key, { peek }]) => labels.get(key) === peek);
}

/** A named port counts as a match. */
function hasPort(entry: Tree, port: number): boolean {
  const first = Number(entry.get('port').peek || NaN);
  const last = Number(entry.get('endPort').peek || first);
  return Number.isNaN(first) || (first <= port && port <= last);
}
