/** The servers and Sentinels of all workloads. */
import { splitWords } from '../../../../model/base/splitWords.ts';
import { holdsData, isSentinel } from '../../../../model/protocol/deployment.ts';
import { hasUnknown } from '../../shell/Unknowns.ts';
import type { DirectiveLine, Pod, PodProcess, DeployedWorkload } from '../Workload.ts';
import { imageOf } from '../../../../model/formats/compose/imageNames.ts';

export interface Member {
  /** The name that findings use. */
  readonly label: string;
  readonly workload: DeployedWorkload;
  readonly pod: Pod;
  readonly process: PodProcess;
  /** Null if a variable decides the port. */
  readonly port: number | null;
  readonly variants: readonly (readonly DirectiveLine[])[];
}

/** The lines with which each member starts. */
export type Chosen = ReadonlyMap<Member, readonly DirectiveLine[]>;

export const NAMED_REPLICA = /slave|replica(?!tion)|follower|secondary|standby/i;

/** Sentinel needs these commands for a failover. */
export const RENAMED =
  'rename-command\\s+(?:replicaof|slaveof|multi|exec|info|ping|publish|subscribe|config|client)';

export function wordsOf({ text }: DirectiveLine): readonly string[] {
  return splitWords(text) ?? text.split(/\s+/);
}

/** Returns the last line that sets a directive. @param names a pattern such as `replicaof|slaveof` */
export function lineOf(lines: readonly DirectiveLine[], names: string): DirectiveLine | undefined {
  const pattern = new RegExp(`^(?:${names})(?:\\s|$)`, 'i');
  return lines.findLast(({ text }) => pattern.test(text));
}

export function valueOf(lines: readonly DirectiveLine[], names: string): string | undefined {
  const line = lineOf(lines, names);
  return line && wordsOf(line).at(-1);
}

export function enablesCluster(lines: readonly DirectiveLine[]): boolean {
  return valueOf(lines, 'cluster-enabled')?.toLowerCase() === 'yes';
}

export function hasAof(chosen: Chosen, server: Member): boolean {
  return valueOf(chosen.get(server) ?? [], 'appendonly')?.toLowerCase() === 'yes';
}

export function replicaofIn(lines: readonly DirectiveLine[]): DirectiveLine | undefined {
  const line = lineOf(lines, 'replicaof|slaveof');
  return line && /\sno\s+one$/i.test(line.text) ? undefined : line;
}

/** Whether the server can start as a master. */
export function mayLead({ variants }: Member): boolean {
  return variants.some((lines) => replicaofIn(lines) === undefined);
}

export function monitorsIn(lines: readonly DirectiveLine[]): readonly DirectiveLine[] {
  return lines.filter(({ text }) => /^sentinel\s+monitor\s/i.test(text));
}

/** Returns the name in a `sentinel monitor` line, or the usual one if a variable decides it. */
export function monitoredName(line: DirectiveLine | undefined): string {
  const name = line && wordsOf(line)[2];
  return name === undefined || hasUnknown(name) ? 'mymaster' : name;
}

/** Whether the value of `sentinel myid` is an actual ID, and not one that a chart or a script computes. */
export function isSentinelId(value: string): boolean {
  return /^[\da-z]{40}$/i.test(value);
}

/** Whether a part of the configuration is missing, such as a file that was not provided. */
export function isGap({ text }: DirectiveLine): boolean {
  return hasUnknown(text.split(/\s/)[0] ?? '');
}

export function hasGap({ variants }: Member): boolean {
  return variants.some((lines) => lines.some(isGap));
}

export function isServer({ process }: Member): boolean {
  return holdsData(process);
}

/** Whether Bitnami's scripts start the member. */
export function isOfBitnami({ workload, process }: Member): boolean {
  return workload.product?.startsWith('bitnami/') ?? imageOf(process.image).family === 'bitnami';
}

export function membersOf(workload: DeployedWorkload): readonly Member[] {
  return workload.pods.flatMap((pod) =>
    pod.processes.map((process, at) => {
      const port = portOf(process);
      const isShared = pod.processes.some(
        (other) => other !== process && other.kind === process.kind,
      );
      const isBeside = isSentinel(process) && pod.processes.length > 1;
      const label = pod.name + (isShared ? `:${port ?? at + 1}` : isBeside ? '/sentinel' : '');
      return { label, workload, pod, process, port, variants: process.variants };
    }),
  );
}

export function portOf(process: PodProcess): number | null {
  const [lines = []] = process.variants;
  const stated = valueOf(lines, 'port');
  const port = stated === '0' ? valueOf(lines, 'tls-port') : stated;
  if (port === undefined) return lines.some(isGap) ? null : holdsData(process) ? 6_379 : 26_379;
  return /^\d+$/.test(port) ? Number(port) : null;
}
