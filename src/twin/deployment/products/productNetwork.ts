/** Collects the network policies that apply to the pods of a chart or an operator. */
import {
  readNetworkRules,
  type NetworkPolicy,
  type NetworkRules,
} from '../kubernetes/networkPolicies.ts';
import type { Resources } from '../kubernetes/Resources.ts';
import type { Tree } from '../yaml/Tree.ts';

export function readProductNetwork(
  product: string,
  { values, resources, owner }: { values: Tree; resources: Resources; owner: Tree },
): NetworkRules {
  const embedded = ['extraDeploy', 'extraObjects'].flatMap((key) => values.get(key).items);
  const { policies, namespace } = readNetworkRules(resources, owner, embedded);
  const own = values.get('networkPolicy');
  if (product === 'valkey/valkey') return { namespace, policies: [...policies, ...asPolicy(own)] };
  // The policies of Bitnami's charts and of redis-ha admit their own pods, whatever other policies omit.
  const isAdmitted = /^bitnami|redis-ha/.test(product) && own.get('enabled').flag() === true;
  return { namespace, policies: policies.filter(({ isForeign }) => isForeign || !isAdmitted) };
}

/** The Valkey chart copies the user's rules into a policy for its pods, and adds none of its own. */
function asPolicy(block: Tree): readonly NetworkPolicy[] {
  if (block.children.length === 0) return [];
  const types = ['Ingress', 'Egress']
    .filter((type) => block.get(type.toLowerCase()).items.length > 0)
    .map((content) => block.with({ content }));
  const content = new Map([...block.entries, ['policyTypes', block.with({ content: types })]]);
  const selector = block.with({ content: null });
  return [{ name: block.path, spec: block.with({ content }), selector, isForeign: false }];
}
