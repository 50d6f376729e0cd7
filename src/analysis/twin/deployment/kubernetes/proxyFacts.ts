/** Reports a proxy in front of the servers. With one pod, its clients cannot reach them while that pod is down. */
import type { Fact } from '../../texts/TextReading.ts';
import { problemAt } from '../problemAt.ts';
import {
  GENERAL_PROXY,
  NAMES_SERVER,
  PROXIES_SERVER,
  unknownProxy,
  USUAL_PROXY,
} from '../proxies.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { kindOf, type Resources } from './Resources.ts';

/** A proxy that is not the first container is a sidecar, and serves only the client in its pod. */
export function proxyFacts(name: string, owner: Tree, resources: Resources): readonly Fact[] {
  const count = owner.get('spec.replicas');
  const spec = owner.get('spec.template.spec');
  const [main] = spec.get('containers').items;
  const image = main?.get('image').peek ?? '';
  const isUsual = USUAL_PROXY.test(image);
  if (main === undefined || count.peek === '0' || (!isUsual && !GENERAL_PROXY.test(image)))
    return [];
  const configs = spec
    .get('volumes')
    .items.flatMap(
      (one) => resources.find('ConfigMap', one.get('configMap.name').peek, owner) ?? [],
    );
  const isInFront = isUsual
    ? NAMES_SERVER.test(name) || [main, ...configs].some((one) => mentions(one, NAMES_SERVER))
    : [main.get('args'), ...configs].some((one) => mentions(one, PROXIES_SERVER));
  if (!isInFront) return [];
  const isSingle =
    /^(?:Deployment|StatefulSet)$/.test(kindOf(owner)) && (count.isEmpty || count.peek === '1');
  return isSingle && isUsual
    ? [problemAt('error', 'oneProxy', name, count.at, { name, key: count.path })]
    : [unknownProxy(name, owner.at, isSingle)];
}

function mentions(tree: Tree, pattern: RegExp): boolean {
  return pattern.test(tree.peek) || tree.children.some((child) => mentions(child, pattern));
}
