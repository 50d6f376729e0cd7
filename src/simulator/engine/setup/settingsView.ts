/** Lists the settings of a deployment with the value that each node has. */
import { quoteArgument } from '../../../model/base/splitWords.ts';
import {
  isSentinelOption,
  isShareable,
  SENTINEL_DEFAULTS,
} from '../../../model/formats/setup/sharedSettings.ts';
import { mastersNamed } from '../../../model/formats/setup/mastersNamed.ts';
import { holdsData, isRemoved, isSentinel } from '../../../model/protocol/deployment.ts';
import type { Directives } from '../../../model/protocol/Directives.ts';
import type {
  SettingsView,
  SettingValue,
  SettingView,
} from '../../../model/protocol/SettingsView.ts';
import { serverOf } from '../kernel/Installation.ts';
import type { Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { defaultConfig, findConfig } from '../server/config/config.ts';
import { parseConfig } from '../server/config/configValue.ts';
import { tablesNamed } from '../server/tables.ts';
import { directivesOf } from './directives.ts';
import { nodeSummaries } from '../observers/summaries.ts';
import { isClusterWorld } from '../kernel/Deployment.ts';
import { configOf } from '../observers/nextConfig.ts';

/** A server's directives, or a Sentinel's options for one master. */
interface NodeValues {
  readonly node: number;
  readonly master?: string;
  readonly values: ReadonlyMap<string, string>;
}

export function settingsView(world: World): SettingsView {
  const nodes = nodeSummaries(world).filter((node) => !isRemoved(node));
  const servers = nodes.filter(holdsData).map(({ index }) => serverValues(world, index));
  const sentinels = nodes.filter(isSentinel).flatMap(({ index }) => sentinelValues(world, index));
  const options = (sentinels.length > 0 ? Object.keys(SENTINEL_DEFAULTS) : []).map((name) => ({
    name,
    values: groupByValue(sentinels, name),
  }));
  const changes = Object.entries(world.settings ?? {});
  const configSets = changes
    .filter(([name]) => !isSentinelOption(name))
    .map(([name, value]) => `CONFIG SET ${name} ${quoteArgument(value)}`);
  const masters = new Set(sentinels.flatMap(({ master }) => master ?? []));
  return {
    settings: [...directiveViews(world, servers), ...options].toSorted((a, b) =>
      a.name < b.name ? -1 : 1,
    ),
    serverCommands: configSets.length === 0 ? [] : [...configSets, 'CONFIG REWRITE'],
    sentinelCommands: [...masters].flatMap((master) =>
      changes
        .filter(([name]) => isSentinelOption(name))
        .map(([name, value]) => `SENTINEL SET ${quoteArgument(master)} ${name} ${value}`),
    ),
  };
}

function directiveViews(world: World, servers: readonly NodeValues[]): readonly SettingView[] {
  if (servers.length === 0) return [];
  const { specs } = tablesNamed(serverOf(world, servers[0]?.node ?? 0)).configs;
  return [...specs.values()]
    .filter((spec) => spec.mutable !== false && !spec.isProtected && !spec.isHidden)
    .filter(({ name }) => isClusterWorld(world) || !name.startsWith('cluster-'))
    .filter(({ name }) => isShareable(name) && servers.every(({ values }) => values.has(name)))
    .map(({ name, kind, values = [], remark }) => ({
      name,
      values: groupByValue(servers, name),
      ...(kind === 'bool' && { choices: ['no', 'yes'] }),
      ...(kind === 'enum' && { choices: values }),
      ...(remark !== undefined && { hasNoEffect: true }),
    }));
}

function groupByValue(all: readonly NodeValues[], name: string): readonly SettingValue[] {
  return [...Map.groupBy(all, ({ values }) => values.get(name) ?? '')]
    .map(([value, same]) => ({ value, nodes: [...new Set(same.map(({ node }) => node))] }))
    .toSorted((a, b) => b.nodes.length - a.nodes.length);
}

/** The directives with which a stopped node would start. */
export function fileOf(world: World, node: number): Directives {
  const process = world.processes[node] as Process;
  const { detectionTimeoutMs } = world;
  return {
    ...configOf(world, process, directivesOf(world, process), serverOf(world, node)),
    ...(detectionTimeoutMs !== undefined && { 'cluster-node-timeout': String(detectionTimeoutMs) }),
    ...world.installations?.get(node)?.directives,
  };
}

function serverValues(world: World, node: number): NodeValues {
  const server = world.servers[node];
  if (server) return { node, values: server.config };
  const { configs } = tablesNamed(serverOf(world, node));
  const values = defaultConfig(configs).config;
  for (const [name, text] of Object.entries(fileOf(world, node))) {
    const spec = findConfig(configs, name);
    const parsed = spec && parseConfig(spec, text);
    if (spec && parsed?.ok === true) values.set(spec.name, parsed.value);
  }
  return { node, values };
}

function sentinelValues(world: World, node: number): readonly NodeValues[] {
  const file = fileOf(world, node);
  const read = (option: string, master: string): number =>
    Number(file[`sentinel ${option} ${master}`] ?? SENTINEL_DEFAULTS[option]);
  const masters =
    world.servers[node]?.sentinel?.masters ??
    mastersNamed(file).map(({ name, quorum }) => ({
      name,
      quorum,
      downAfterMs: world.detectionTimeoutMs ?? read('down-after-milliseconds', name),
      failoverTimeoutMs: read('failover-timeout', name),
      parallelSyncs: read('parallel-syncs', name),
    }));
  return masters.map((master) => ({
    node,
    master: master.name,
    values: new Map([
      ['quorum', String(master.quorum)],
      ['down-after-milliseconds', String(master.downAfterMs)],
      ['failover-timeout', String(master.failoverTimeoutMs)],
      ['parallel-syncs', String(master.parallelSyncs)],
    ]),
  }));
}
