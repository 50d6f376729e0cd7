/** Builds the run for masters, replicas and Sentinels, keeping the addresses that are known. */
import type { CountedSetup, SentinelCounts } from '../../../model/protocol/CountedSetup.ts';
import { holdsData } from '../../../model/protocol/deployment.ts';
import type { Directives } from '../../../model/protocol/Directives.ts';
import type { ProcessSetup } from '../../../model/protocol/RunSetup.ts';
import { shardLetter } from '../../../model/formats/setup/expandSetup.ts';
import { hostnameOf } from '../../../model/formats/setup/hostnameOf.ts';
import { SETTLED_US } from './runOfNodes.ts';
import { isIp, isLoopback, isSameAddress } from '../texts/topology/ReportedAddress.ts';
import { padded, type KnownSentinel, type KnownServer } from '../texts/topology/ServerGroup.ts';
import {
  MONITOR_DEFAULTS,
  monitorsOf,
  optionKey,
  usesHostnames,
  type TwinLayout,
  type Monitor,
} from './TwinLayout.ts';
import { staleLoginInputs } from './linkFaults.ts';
import { PlannedMachines } from './PlannedMachines.ts';
import { hasSentinelsBesideServers, hostsOf, loopbackHostOf } from './placement.ts';
import { identitiesOf, type TwinRun } from './TwinRun.ts';

const SERVER_PORT = 6_379;
const SENTINEL_PORT = 26_379;
/** The default of repl-diskless-sync-delay, by which a master postpones the first sync. */
const SYNC_DELAY_S = 5;

interface Node {
  readonly known: KnownServer | KnownSentinel;
  readonly process: ProcessSetup;
}

/** A monitored master, with the `host port` addresses that the Sentinels' files contain. */
interface Monitored {
  readonly monitor: Monitor;
  readonly master: string;
  readonly replicas: readonly string[];
}

/**
 * @param counted supplies the settings, the numbers of replicas and Sentinels if the layout has
 *   none, and the Sentinels' options if they monitor a single master
 */
export function runOfGroups(counted: CountedSetup, layout: TwinLayout): TwinRun {
  const { topology, live: _live, settled: _settled, ...common } = counted;
  const builder = new GroupBuilder(layout);
  const monitored = builder.addServers(topology.replicasPerMaster);
  if (topology.sentinels !== undefined) builder.addSentinels(monitored, topology.sentinels);
  const { nodes, machines, shards } = builder;
  const delayS = Number(common.config['repl-diskless-sync-delay'] ?? SYNC_DELAY_S);
  const syncedUs = SETTLED_US + delayS * 1_000_000;
  const down = nodes.flatMap(({ known }, node) => (known.isDown ? [node] : []));
  const noticeUs = down.length === 0 ? 0 : (topology.sentinels?.downAfterMs ?? 0) * 1_000;
  return {
    setup: {
      ...common,
      hosts: machines.hosts,
      processes: nodes.map(({ process }) => process),
      shards,
    },
    inputs: [
      ...staleLoginInputs(nodes.map(({ known }): KnownServer => known)),
      ...down.map((node) => ({ type: 'node.kill', node }) as const),
    ].map((input) => ({ atUs: syncedUs, input })),
    atUs: syncedUs + noticeUs,
    places: nodes.flatMap(({ known: { host, port }, process }) =>
      host === null ? [] : [[port === null ? host : `${host}:${port}`, process.name] as const],
    ),
    ...identitiesOf(nodes.map(({ known }) => known)),
  };
}

class GroupBuilder {
  readonly nodes: Node[] = [];
  readonly machines: PlannedMachines;
  shards = 0;
  readonly #layout: TwinLayout;
  readonly #loopback: string | null;

  constructor(layout: TwinLayout) {
    this.#layout = layout;
    this.#loopback = loopbackHostOf(layout);
    this.machines = new PlannedMachines(hostsOf(layout));
  }

  addServers(replicasPerMaster: number): readonly Monitored[] {
    const { groups, replicaConfig } = this.#layout;
    const masters = groups.map(({ master }) => this.#find(master) ?? this.#addMaster(master));
    return groups.flatMap(({ monitor, replicas }, at) => {
      const master = masters[at] as Node;
      const { name, shard } = master.process;
      const nodes = (replicas ?? padded([], replicasPerMaster)).map((known: KnownServer) => {
        // Several groups can have the same master, so the number counts the nodes of its shard.
        const place = this.nodes.filter(({ process }) => process.shard === shard).length;
        const assumed = known.confSource === undefined ? replicaConfig : {};
        const config = { ...assumed, ...known.config, replicaof: this.#addressOf(master) };
        const process = { kind: 'server', name: `${name}/${place}`, shard, config } as const;
        return this.#find(known) ?? this.#add(known, process, this.#machineOf(known));
      });
      // A replica that Sentinels knew by both its name and its IP address would count as two.
      const addresses = nodes.map((node) => this.#addressOf(node, this.#announces(node.known)));
      return monitor ? [{ monitor, master: this.#addressOf(master), replicas: addresses }] : [];
    });
  }

  addSentinels(monitored: readonly Monitored[], counts: SentinelCounts): void {
    const { sentinels, sentinelConfig } = this.#layout;
    const isOnly = monitorsOf(this.#layout).length === 1;
    const free = this.#machinesWithoutSentinel();
    padded(sentinels, counts.count).forEach((known: KnownSentinel, place) => {
      const lines = monitored
        .filter(({ monitor }) => known.watches?.includes(monitor.name) ?? true)
        .map((one) => {
          const own = known.file?.masters.find(({ name }) => name === one.monitor.name);
          return linesOf({
            ...one,
            monitor: own ?? (isOnly ? withCounts(one.monitor, counts) : one.monitor),
          });
        });
      const id = known.id === undefined ? {} : { 'sentinel myid': known.id };
      const config: Directives = Object.assign({}, known.file?.own ?? sentinelConfig, id, ...lines);
      const machine = (known.host === null ? free.shift() : undefined) ?? this.#machineOf(known);
      this.#add(known, { kind: 'sentinel', name: `S${place + 1}`, shard: -1, config }, machine);
    });
  }

  /** Returns the servers' machines on which the Sentinels without an address are placed. */
  #machinesWithoutSentinel(): number[] {
    if (!hasSentinelsBesideServers(this.#layout)) return [];
    const taken = new Set(this.#layout.sentinels.map(({ host }) => host));
    const free = this.nodes.filter(({ known }) => known.host === null || !taken.has(known.host));
    return [...new Set(free.map(({ process }) => process.host))];
  }

  /** Sentinels may monitor one server under several names. */
  #find(server: KnownServer): Node | undefined {
    const { member } = server;
    return this.nodes.find(({ known }) =>
      member === undefined ? isSameAddress(known, server) : known.member === member,
    );
  }

  #addMaster(known: KnownServer): Node {
    const shard = this.shards++;
    const config = known.config ?? {};
    const own = Object.keys(config).length === 0 ? {} : { config };
    const process = { kind: 'server', name: shardLetter(shard), shard, ...own } as const;
    return this.#add(known, process, this.#machineOf(known));
  }

  #add(known: Node['known'], process: Omit<ProcessSetup, 'host' | 'port'>, host: number): Node {
    const wanted = known.port ?? (holdsData(process) ? SERVER_PORT : SENTINEL_PORT);
    const config = { ...process.config, 'replica-announce-ip': hostnameOf(process.name) };
    const announced = holdsData(process) && this.#announces(known) && { config };
    const port = this.machines.takePort(host, wanted);
    const node = { known, process: { ...process, ...announced, ...known.supervised, host, port } };
    this.nodes.push(node);
    return node;
  }

  #machineOf({ host, machine }: Node['known']): number {
    // Beside routable addresses, a loopback address names no machine.
    const named = this.#loopback === null && isLoopback(host) ? null : host;
    return this.machines.machineOf(machine ?? named ?? this.#loopback);
  }

  #isNamed({ host }: Node['known']): boolean {
    return usesHostnames(this.#layout) && !isIp(host ?? '');
  }

  #announces(known: Node['known']): boolean {
    const announces = this.#layout.sentinelConfig['sentinel announce-hostnames']?.toLowerCase();
    const isKnownByIp = known.supervised?.supervision?.address === 'ip';
    return announces === 'yes' && this.#isNamed(known) && !isKnownByIp;
  }

  /** The simulated resolver knows each node by its own name, not by the name in the texts. */
  #addressOf({ known, process }: Node, isNamed = this.#isNamed(known)): string {
    const host = isNamed ? hostnameOf(process.name) : this.machines.hosts[process.host]?.ip;
    return `${host} ${process.port}`;
  }
}

function withCounts(monitor: Monitor, counts: SentinelCounts): Monitor {
  const values = {
    'down-after-milliseconds': counts.downAfterMs,
    'failover-timeout': counts.failoverTimeoutMs ?? MONITOR_DEFAULTS['failover-timeout'],
    'parallel-syncs': counts.parallelSyncs ?? MONITOR_DEFAULTS['parallel-syncs'],
  };
  const options = Object.entries(values).map(([name, value]) => [
    optionKey(monitor, name),
    String(value),
  ]);
  return {
    name: monitor.name,
    quorum: counts.quorum,
    options: { ...monitor.options, ...Object.fromEntries(options) },
  };
}

/** Returns a Sentinel's directives for one master. The Sentinels discover each other on their own. */
function linesOf({ monitor, master, replicas }: Monitored): Directives {
  const known = replicas.map((replica) => [
    `${optionKey(monitor, 'known-replica')} ${replica}`,
    '',
  ]);
  return {
    [optionKey(monitor, 'monitor')]: `${master} ${monitor.quorum}`,
    ...monitor.options,
    ...Object.fromEntries(known),
  };
}
