/** DandyDeveloper's redis-ha chart. Source: its templates, at version 4.39.0. */
import { ipOfHost } from '../../shell/programs.ts';
import { fact, type Fact } from '../../texts/TextReading.ts';
import { memoryLimitOf } from '../container/Container.ts';
import { podPlacement, skewRule, topologyAt } from '../kubernetes/podPlacement.ts';
import { delayedPodStartMs } from '../lifecycle/splitBrainFix.ts';
import { problemAt } from '../problemAt.ts';
import { unknownProxy } from '../proxies.ts';
import type {
  DirectiveLine,
  Placement,
  PodProcess,
  ResolvedFiles,
  DeploymentSize,
  SpreadRule,
  ServerStorage,
} from '../Workload.ts';
import { setKeys } from '../yaml/setKeys.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { CHARTS } from './charts.table.ts';
import { LIFECYCLES } from './lifecycles.table.ts';
import { claimUnlessOff, withLifecycle } from './productLifecycle.ts';
import {
  isLeftOn,
  isRemoved,
  labelsAt,
  Product,
  type Labels,
  type ProductRelease,
} from './Product.ts';

const IRRELEVANT = `enabled global *Override imagePullSecrets podManagementPolicy priorityClassName
  serviceLabels configmap* serviceAccount haproxy rbac sysctlImage schedulerName *ecurityContext
  tolerations exporter podDisruptionBudget redisPassword authSecretAnnotations existingSecret
  authKey persistentVolume init hostPath emptyDir tls restore prometheusRule extra* networkPolicy
  splitBrainDetection podAnnotations podSecurityPolicy`;
const IRRELEVANT_IN_CONTAINER = `port bind tls* authClients auth password existingSecret authKey
  envFrom terminationGracePeriodSeconds lifecycle *nnotations updateStrategy
  extraVolumeMounts resources.requests resources.limits.cpu resources.limits.*-*`;
const CONTAINERS = {
  server: ['redis', LIFECYCLES.redisHaServer],
  sentinel: ['sentinel', LIFECYCLES.redisHaSentinel],
} as const;
const OWN_HOOK = '/readonly-config/trigger-failover-if-master.sh';
const SERVER_DEFAULTS = {
  'min-replicas-to-write': '1',
  'min-replicas-max-lag': '5',
  maxmemory: '0',
  'maxmemory-policy': 'volatile-lru',
  save: '900 1',
  'repl-diskless-sync': 'yes',
  rdbcompression: 'yes',
  rdbchecksum: 'yes',
};
const SENTINEL_DEFAULTS = {
  'down-after-milliseconds': '10000',
  'failover-timeout': '180000',
  'parallel-syncs': '5',
  maxclients: '10000',
};

export function redisHa(release: ProductRelease): ResolvedFiles {
  const values = release.values.ignore(IRRELEVANT);
  const product = new Product('dandydeveloper/redis-ha', release, {
    row: CHARTS['redis-ha'],
    blocks: ['redis', 'sentinel'],
  });
  product.facts.push(fact('assumeRedisHaScripts'));
  // An error of the workload would mean that its servers cannot start.
  release.project.facts.push(...proxyFacts(release));
  const redis = values.get('redis').ignore(IRRELEVANT_IN_CONTAINER);
  const countKey = values.get('replicas');
  const count = product.count(countKey, 3, 1);
  const image = product.image(values.get('image'), 'redis');
  const hasLogin = values.get('auth').flag() === true;
  const lines = customLines(product, redis, 'disableCommands config') ?? [
    ...product.disabled(redis.get('disableCommands')),
    ...product.entries(redis.get('config'), SERVER_DEFAULTS),
    ...(hasLogin ? product.login : []),
  ];
  const server = {
    ...containerOf(product, 'server', image, lines),
    storage: storageOf(values),
    aofKey: redis.get('config.appendonly'),
  };
  const sentinel = containerOf(product, 'sentinel', image, sentinelLines(product, hasLogin));
  const readOnly = values.get('ro_replicas');
  const never = {
    ...server,
    variants: [[...lines, { text: 'replica-priority 0', at: readOnly.at, key: readOnly }]],
  };
  const ordinals = readOnly.text()?.split(',').map(Number) ?? [];
  const labels: Labels = [
    ['app', values.get('nameOverride').peek || (release.alias ?? 'redis-ha')],
    ['release', null],
    ...labelsAt(values.get('labels')),
  ];
  const processes = (ordinal: number) => [
    product.inRole(ordinals.includes(ordinal) ? never : server, 'server', ordinal),
    sentinel,
  ];
  const set = {
    suffix: 'server',
    count,
    at: countKey.at,
    labels,
    placement: placementOf(product),
    processes,
  };
  return product.finish([set], (size: DeploymentSize) =>
    setKeys([[countKey, Math.max(count, size.replicas + 1, size.sentinels)]]),
  );
}

function containerOf(
  product: Product,
  kind: PodProcess['kind'],
  image: string,
  lines: readonly DirectiveLine[],
): PodProcess {
  const { values } = product.release;
  const [key, row] = CONTAINERS[kind];
  const block = values.get(key);
  const grace = values.get('redis.terminationGracePeriodSeconds');
  const limit = memoryLimitOf(block.get('resources.limits.memory'), 1_000);
  const podStartMs = delayedPodStartMs(grace, values.get('splitBrainDetection.interval'));
  return withLifecycle(product, product.process(kind, image, lines, limit), row, {
    block,
    grace,
    minReady: values.get('redis.minReadySeconds'),
    own: { options: { podStartMs } },
    hook: hookOf(block.get('lifecycle')),
  });
}

/** With HAProxy, the clients reach the master only through its pods. */
function proxyFacts({ name, values }: ProductRelease): readonly Fact[] {
  const count = values.get('haproxy.replicas');
  const enabled = values.get('haproxy.enabled');
  if (!enabled.flag()) return [];
  const params = { name: `${name}-haproxy`, key: count.path };
  return isRemoved(count) || count.count() === 1
    ? [problemAt('error', 'oneProxy', params.name, count.at, params)]
    : [unknownProxy(params.name, enabled.at)];
}

/** Returns the key of a hook that differs from the chart's, or that removes it. */
function hookOf(lifecycle: Tree): Tree | undefined {
  const hook = lifecycle.get('preStop');
  const isOwn = hook.get('exec.command').items.at(-1)?.peek === OWN_HOOK;
  return isRemoved(lifecycle) || isRemoved(hook) || (!hook.isEmpty && !isOwn) ? hook : undefined;
}

function storageOf(values: Tree): ServerStorage {
  const claim = claimUnlessOff(values.get('persistentVolume.enabled'));
  return values.get('hostPath').has('path') ? { ...claim, volume: 'persistent' } : claim;
}

/** `customConfig` replaces the whole file, so the keys that would generate it have no effect. */
function customLines(
  product: Product,
  block: Tree,
  replaced: string,
): readonly DirectiveLine[] | null {
  if (block.get('customConfig').isEmpty) return null;
  return product.lines(block.ignore(replaced).get('customConfig'));
}

function sentinelLines(product: Product, hasLogin: boolean): readonly DirectiveLine[] {
  const { values } = product.release;
  const sentinel = values.get('sentinel').ignore(IRRELEVANT_IN_CONTAINER);
  const name =
    values.get('redis.masterGroupName').read((text) => (text.includes('{{') ? 'mymaster' : text)) ??
    'mymaster';
  const hostnames = ['resolve', 'announce'].filter((verb) =>
    sentinel.get(`${verb}Hostnames`).flag(),
  );
  const startOf = (option: string): string =>
    option === 'maxclients' ? option : `sentinel ${option} ${name}`;
  return [
    product.sentinelId,
    product.printed(
      `sentinel monitor ${name} ${ipOfHost(product.podName('server', 0))} 6379`,
      sentinel.get('quorum'),
      2,
    ),
    ...(customLines(product, sentinel, 'config') ?? [
      ...product.entries(sentinel.get('config'), SENTINEL_DEFAULTS, startOf),
      ...(hasLogin ? product.fixed(`sentinel auth-pass ${name} ${product.password}`) : []),
      ...(sentinel.get('auth').flag() ? product.fixed(`requirepass ${product.password}`) : []),
      ...product.fixed(...hostnames.map((verb) => `sentinel ${verb}-hostnames yes`)),
    ]),
  ];
}

/** The chart writes its own `podAntiAffinity` after these rules, and the later key wins. */
function additionalAffinities(product: Product): Tree {
  const rules = product.release.values.get('additionalAffinities');
  if (!rules.has('podAntiAffinity')) return rules;
  const { path, at } = rules.get('podAntiAffinity').ignore();
  const params = { key: path, first: String(at.line) };
  product.facts.push(
    problemAt('warning', 'unknownDuplicate', `${product.release.name}/${path}`, at, params),
  );
  return rules.with({
    content: new Map(rules.entries.filter(([key]) => key !== 'podAntiAffinity')),
  });
}

/** `affinity` replaces both `additionalAffinities` and `hardAntiAffinity`. */
function placementOf(product: Product): Placement {
  const { values } = product.release;
  const affinity = values.get('affinity');
  const key = values.get('hardAntiAffinity');
  const spread = values.get('topologySpreadConstraints').ignore();
  const isHard = isLeftOn(key) && affinity.isEmpty;
  if (!affinity.isEmpty) values.ignore('additionalAffinities');
  const own = podPlacement(values, affinity.isEmpty ? additionalAffinities(product) : affinity);
  const isSpread = spread.get('enabled').flag() === true;
  const topologyKey = spread.get('topologyKey');
  const topology = topologyKey.isEmpty ? 'zone' : topologyAt(topologyKey);
  const rules: SpreadRule[] = [
    ...(isHard ? [skewRule('machine', 1, () => true)] : []),
    ...(isSpread &&
    topology !== undefined &&
    topology !== 'region' &&
    spread.get('whenUnsatisfiable').peek === 'DoNotSchedule'
      ? [
          skewRule(
            topology,
            spread.get('maxSkew').count() ?? 1,
            () => true,
            own.allowed.get('zone')?.length,
          ),
        ]
      : []),
  ];
  return {
    ...own,
    key: affinity.isEmpty ? key : affinity,
    rules: [...own.rules, ...rules],
    hasZones: own.hasZones || (isSpread && topology === 'zone'),
    spread: (wanted, pods) => {
      if (wanted === 'zone')
        return setKeys([
          [spread.get('enabled'), true],
          [spread.get('whenUnsatisfiable'), 'DoNotSchedule'],
        ]);
      return affinity.isEmpty ? setKeys([[key, true]]) : (own.spread?.(wanted, pods) ?? null);
    },
  };
}
