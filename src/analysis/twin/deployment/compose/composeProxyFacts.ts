/** Reports a Compose service that is a proxy in front of the servers. */
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import type { Fact } from '../../texts/TextReading.ts';
import type { Container } from '../container/Container.ts';
import {
  GENERAL_PROXY,
  NAMES_SERVER,
  PROXIES_SERVER,
  unknownProxy,
  USUAL_PROXY,
} from '../proxies.ts';
import type { DeployedWorkload } from '../Workload.ts';
import { listWords } from '../yaml/listWords.ts';
import { countKeyOf } from './scaling.ts';
import type { Stack } from './Stack.ts';

/** The empty name stands for a mount that is itself the file. */
const CONF_NAMES = ['', 'haproxy.cfg', 'nginx.conf', 'envoy.yaml', 'nutcracker.yml'];

/** @param servers the workloads of the same project */
export function composeProxyFacts(
  container: Container,
  service: Tree,
  stack: Stack,
  servers: readonly DeployedWorkload[],
): readonly Fact[] {
  const { name, image, at } = container;
  const isUsual = USUAL_PROXY.test(`${image} ${name}`);
  if (!isUsual && !GENERAL_PROXY.test(image)) return [];
  const hosts = new Set(servers.flatMap(({ pods }) => pods.flatMap(({ hostnames }) => hostnames)));
  const settings = settingsOf(container, service);
  const isConfigured =
    PROXIES_SERVER.test(settings) ||
    settings.matchAll(/(?<![\w.-])([\w.-]+):\d+\b/g).some(([, host = '']) => hosts.has(host));
  const neighbours = ['depends_on', 'links', 'environment'].flatMap((key) =>
    listWords(service.get(key)),
  );
  const isBeside = [image, name, ...neighbours].some(
    (word) => NAMES_SERVER.test(word) || hosts.has(word),
  );
  if (!isConfigured && !(isUsual && isBeside)) return [];
  const count = countKeyOf(service, stack);
  const isSingle =
    service.get('deploy.mode').peek !== 'global' && (count.isEmpty || count.peek === '1');
  return [unknownProxy(name, at, isSingle)];
}

/** Returns the command, the published ports and the configuration files, without comments. */
function settingsOf({ argv, options = [], mounts, build = [] }: Container, service: Tree): string {
  const copied = build.flatMap((step) => ('copy' in step ? step.copy : []));
  const files = [...mounts, ...copied].flatMap(({ volume }) =>
    CONF_NAMES.flatMap((name) => volume.fileAt(name) ?? []),
  );
  const texts = [...argv, ...options, ...files].map(({ text }) => text.replaceAll(/#.*/g, ''));
  return [...texts, ...listWords(service.get('ports'))].join('\n');
}
