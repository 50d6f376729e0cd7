/**
 * The model that every Compose file, manifest, chart and operator is resolved into. Each fact keeps
 * its place in the user's files.
 */
import type { NetworkRules } from './kubernetes/networkPolicies.ts';
import type { PodService } from './kubernetes/services.ts';
import type {
  FilePart,
  SupervisionSetup,
  Volume,
} from '../../../model/protocol/supervisor/Supervision.ts';
import type { Place } from '../../../model/formats/yaml/Place.ts';
import type { Fact } from '../texts/TextReading.ts';
import type { Change } from './Change.ts';
import type { YamlSetting } from './yaml/setKeys.ts';
import type { Tree } from '../../../model/formats/yaml/Tree.ts';

/** One line of a server's configuration. Its text may contain unknowns. */
export interface DirectiveLine {
  readonly text: string;
  readonly at: Place;
  /** The key of a chart or an image from which the line's last word comes. */
  readonly key?: Tree;
  /** Whether the schema of `key` accepts only a string, even for a number. */
  readonly needsString?: boolean;
}

export interface PodProcess {
  readonly kind: 'server' | 'sentinel';
  readonly image: string;
  /** Whether `image` is the base of a Dockerfile that is only assumed to build the real image. */
  readonly isImageAssumed?: boolean | undefined;
  readonly at: Place;
  /** The configurations with which the process may start. A script may choose among them at run time. */
  readonly variants: readonly (readonly DirectiveLine[])[];
  readonly memoryLimit?: MemoryLimit | undefined;
  /** Absent if it is not known where the server keeps its files. */
  readonly storage?: ServerStorage | undefined;
  /** The configuration file, if the process rewrites it where other pods can mount it. */
  readonly sharedConf?: SharedPath | undefined;
  /** The path of the configuration file, if it is a mount of its own, which the process cannot replace. */
  readonly mountedConf?: string | undefined;
  /** The data directory, if other processes of the container or the script may use it. */
  readonly folder?: string | undefined;
  /** The volume and the folder in it that hold `folder`, if other pods can mount the same. */
  readonly sharedFolder?: SharedPath | undefined;
  /** The key of a chart that would set `appendonly`. */
  readonly aofKey?: Tree | undefined;
  /** Whether an operator sends CLUSTER FAILOVER TAKEOVER if the masters have no majority. */
  readonly takesOver?: boolean | undefined;
  /** Absent if the files do not say what supervises the process. */
  readonly lifecycle?: Lifecycle | undefined;
}

/** How a supervisor starts, probes and stops a process. */
export interface Lifecycle {
  /** The options that `storage` and `memoryLimit` do not decide. */
  readonly options: SupervisionSetup;
  readonly guesses?: readonly Guess[];
  /** Whether a probe also queries another server. */
  readonly probesOthers?: boolean;
}

/** A probe, a hook or a script that was not understood. */
export interface Guess {
  readonly part: FilePart;
  /** Absent if another finding already reports the cause. */
  readonly at?: Place;
  /** The code of the finding, if it is not the usual one for the part. */
  readonly code?: string;
}

/** A later option replaces an earlier one. */
export function joinLifecycles(all: readonly Lifecycle[]): Lifecycle {
  return {
    options: Object.assign({}, ...all.map(({ options }) => options)),
    guesses: all.flatMap(({ guesses = [] }) => guesses),
    probesOthers: all.some(({ probesOthers }) => probesOthers),
  };
}

/** The volume with a server's files. */
export interface ServerStorage {
  readonly at: Place;
  readonly volume: Volume;
  /** Set if only a cluster node's nodes.conf is here, and its data is on a persistent volume. */
  readonly onlyNodesConf?: {
    /** The key of a chart or an operator that gives nodes.conf a volume. */
    readonly key?: string;
  };
  /** Returns the keys that make the volume persistent. */
  readonly persist?: () => VolumeKeys | null;
  /** Whether the files leave open that the server's user may write to the volume. */
  readonly mayRefuseWrites?: boolean;
  /** The volume and the folder in it, if other pods can mount the same. */
  readonly shared?: SharedPath | undefined;
}

export interface SharedPath {
  /** A path on the host, or the name of a volume or a claim with the path inside it. */
  readonly path: string;
  /** Whether each machine has its own directory of that name. */
  readonly isLocal: boolean;
}

/** The keys of all servers are set together, because several may add entries to the same map. */
export interface VolumeKeys {
  readonly keys: readonly YamlSetting[];
  readonly notes?: readonly Fact[];
}

export interface MemoryLimit {
  readonly bytes: number;
  readonly key: Tree;
}

/** A Kubernetes pod, a container of a Compose service, or the processes of a script. */
export interface Pod {
  readonly name: string;
  /** The further names and addresses under which other pods reach it. */
  readonly hostnames: readonly string[];
  /** Null stands for a value that depends on the name of a Helm release. */
  readonly labels: ReadonlyMap<string, string | null>;
  readonly processes: readonly PodProcess[];
  /** The machine that the pod runs on, if the files decide it. */
  readonly machine?: string | undefined;
  /** The shard of a cluster that an operator puts the pod in. The first pod of a shard is its master. */
  readonly shard?: number;
  /** Whether the pod's loopback address is that of its machine. */
  readonly hasHostNetwork?: boolean;
  /** Whether a Service gives this pod alone an IP address, which stays when the pod is replaced. */
  readonly hasOwnService?: boolean;
  /** The Kubernetes namespace, if the manifest states it. */
  readonly namespace?: string;
  /** The Service in whose domain the pod has a name. It is empty if the pod's manifest states none. */
  readonly subdomain?: string;
  /** The networks of a Compose service. The list is empty if it uses that of the machine or of another container. */
  readonly networks?: readonly string[];
  /** The address that `extra_hosts` or `hostAliases` gives a name, which takes precedence over the network's own. */
  readonly mappedHosts?: ReadonlyMap<string, string>;
  /** The ports of its containers that have a name. */
  readonly namedPorts?: ReadonlyMap<string, number>;
  /** Maps the ports that are published on the machine to the pod's own. */
  readonly published?: ReadonlyMap<number, number>;
  /** The addresses of the machine on which those ports are published, if the files state any. */
  readonly publishedOn?: readonly string[];
}

/** A network of a Compose service, by the name that Docker gives it. */
export interface BridgeNetwork {
  readonly name: string;
  /** The end of the name, if it begins with the name of the project. */
  readonly suffix?: string;
  readonly isExternal: boolean;
}

export type Topology = 'machine' | 'zone';

/** Allows at most `max` of the pods that it selects on one machine, or in one zone. */
export interface SpreadRule {
  readonly topology: Topology;
  readonly selects: (self: Pod, other: Pod) => boolean;
  /** Receives the number of selected pods. */
  readonly max: (selected: number) => number;
}

export interface Placement {
  /** The key that decides whether pods may share a machine. */
  readonly key: Tree | null;
  /** The values that each label of a pod's machine may have. */
  readonly allowed: ReadonlyMap<string, readonly string[]>;
  /** The values that each label must not have. Null means that the machine must lack the label. */
  readonly excluded?: ReadonlyMap<string, readonly string[] | null>;
  /** The line that restricts the pods to some machines. */
  readonly pinnedAt?: Place | undefined;
  readonly rules: readonly SpreadRule[];
  /** Whether the files say anything about zones. */
  readonly hasZones: boolean;
  /** Returns the edit that keeps the given pods apart. */
  readonly spread?: (topology: Topology, pods: readonly Pod[]) => Change | null;
}

export const NO_RULES: Placement = { key: null, allowed: new Map(), rules: [], hasZones: false };

/** The size of a deployment. `replicas` counts those of each master. */
export interface DeploymentSize {
  readonly masters: number;
  readonly replicas: number;
  readonly sentinels: number;
}

/** A command that a job or a script sends with redis-cli, such as `--cluster create`. */
export interface ClientCall {
  readonly args: readonly string[];
  readonly at: Place;
  /** The pod that sends the command, unless that pod runs no server. */
  readonly from?: string;
  /** The Kubernetes namespace or the Compose project of that pod. */
  readonly scope?: string;
  /** Whether every path through the script sends it. */
  readonly isCertain: boolean;
}

export interface DeployedWorkload {
  readonly name: string;
  readonly at: Place;
  /** The Kubernetes namespace or the Compose project. */
  readonly scope: string;
  /** The Helm release or the operator's resource. Its workloads form one deployment. */
  readonly release?: string | undefined;
  /** The chart or the operator that creates the pods, such as `bitnami/redis`. */
  readonly product?: string;
  /** The password in a chart's values. The lines have an unknown one, because no finding depends on it. */
  readonly password?: string | undefined;
  readonly pods: readonly Pod[];
  readonly placement: Placement;
  readonly network?: NetworkRules;
  /** The Kubernetes Services that its pods can refer to. */
  readonly services?: readonly PodService[];
  readonly bridges?: readonly BridgeNetwork[];
  /** The container name and the ports that a Docker host can give to only one container. */
  readonly claims?: readonly string[];
  /** The Compose projects that cannot run on the same machine as this one, because their claims overlap. */
  readonly conflicts?: ReadonlySet<string>;
  /** Problems, and assumptions, which have no severity. */
  readonly facts: readonly Fact[];
  /** Whether the files list every name that its pods can resolve. */
  readonly knowsAllHosts?: boolean;
  /** Whether a rollout replaces these pods before those of the deployment's other workloads. */
  readonly rollsFirst?: boolean | undefined;
  /** Whether a chart creates a Deployment, and not a StatefulSet. */
  readonly isDeployment?: boolean | undefined;
  /** The key that holds the number of pods. It is absent if the workload cannot have more of them. */
  readonly count?: Tree;
  /** The further keys to set with `count`, such as a file format that has that key. */
  readonly keysForCount?: readonly YamlSetting[];
  /** Returns the edit that gives the deployment another size, if more than `count` has to change. */
  readonly resize?: (size: DeploymentSize, now: DeploymentSize) => Change | null;
}

/** The result of reading one kind of file. */
export interface ResolvedFiles {
  readonly workloads: readonly DeployedWorkload[];
  readonly calls: readonly ClientCall[];
}

export function joinResolved(all: readonly ResolvedFiles[]): ResolvedFiles {
  return { workloads: all.flatMap((one) => one.workloads), calls: all.flatMap((one) => one.calls) };
}
