/** Finds members by the addresses that a directive or a command uses. */
import { hostOfIp } from '../../shell/programs.ts';
import { hasUnknown } from '../../shell/Unknowns.ts';
import { isIp, isLoopback } from '../../texts/topology/ReportedAddress.ts';
import { nearest } from '../Project.ts';
import type { ClientCall, DirectiveLine, Pod } from '../Workload.ts';
import { monitorsIn, replicaofIn, valueOf, wordsOf, type Member } from './Member.ts';

export interface TargetAddress {
  readonly host: string;
  readonly port: number | null;
}

/** Returns the host of a URL or of `user:password@host`, and a plain host unchanged. */
export function hostOfUrl(text: string): string {
  const rest = text.replace(/^.*(?:@|:\/\/)/s, '');
  return rest === text ? text : rest.replace(/(?::\d*)?(?:[/?].*|$)/s, '');
}

export function targetOf(given = '', port = ''): TargetAddress {
  const host = hostOfUrl(given);
  return { host: hostOfIp(host).toLowerCase(), port: /^\d+$/.test(port) ? Number(port) : null };
}

/** Returns the address in a `replicaof` or a `sentinel monitor` line. */
export function addressIn(line: DirectiveLine): TargetAddress {
  const words = wordsOf(line).join(' ').split(' ');
  return targetOf(...words.slice(/^sentinel$/i.test(words[0] ?? '') ? 3 : 1));
}

/** Returns the addresses that a member replicates from or monitors. */
export function masterAddressesOf({ variants }: Member): readonly TargetAddress[] {
  const lines = variants.flatMap((one) => [...monitorsIn(one), replicaofIn(one) ?? []].flat());
  return lines.map(addressIn);
}

export function masterHostsOf(member: Member): readonly string[] {
  return masterAddressesOf(member).map(({ host }) => host);
}

export function isOwnHost(host: string): boolean {
  return isLoopback(host) || host === 'localhost' || host === '0.0.0.0';
}

/** Docker's first networks are 172.17.0.0/16 to 172.31.0.0/16. The host has the first address, and containers get the next. */
export function isContainerAddress(host: string): boolean {
  return /^172\.(?:1[7-9]|2\d|3[01])\.0\.(?![01]$)\d+$/.test(host);
}

/** A name is `[POD.]SERVICE[.NAMESPACE[.svc…]]`. */
function namespaceIn(host: string, pod: Pod): string | undefined {
  const labels = host.split('.');
  return isIp(host) ? undefined : labels[pod.name === labels[0] ? 2 : 1];
}

/** Whether a name contains another namespace than the one that the pod's manifest states. */
export function leadsElsewhere(host: string, pod: Pod): boolean {
  const namespace = namespaceIn(host, pod);
  if (!pod.namespace || namespace === undefined) return false;
  return namespace !== pod.namespace && !hasUnknown(namespace + pod.namespace);
}

/** Whether a connection to this port of the member's machine reaches the member. */
export function publishes({ pod, port: own }: Member, port: number | null): boolean {
  const inner = pod.hasHostNetwork ? port : pod.published?.get(port ?? 0);
  return Boolean(inner) && (own === inner || (own === null && !pod.hasHostNetwork));
}

export class Directory {
  readonly #members: readonly Member[];
  readonly #byName = new Map<string, Member[]>();

  constructor(members: readonly Member[]) {
    this.#members = members;
    for (const member of members) {
      const announced =
        valueOf(member.variants[0] ?? [], '(?:replica|slave|cluster)-announce-ip') ?? '';
      const names = [
        member.pod.name,
        ...member.pod.hostnames,
        ...(isIp(announced) && !isLoopback(announced) ? [announced] : []),
      ];
      for (const name of new Set(names.map((one) => one.toLowerCase()))) {
        if (!this.#byName.has(name)) this.#byName.set(name, []);
        this.#byName.get(name)?.push(member);
      }
    }
  }

  /**
   * A name may stand for several pods, as that of a Service does.
   *
   * @param from the member that uses the address, or the command that contains it
   */
  find({ host, port }: TargetAddress, from: Member | ClientCall): readonly Member[] {
    const own = 'pod' in from ? from : this.#senderOf(from);
    const { scope, at } = 'pod' in from ? from.workload : (own?.workload ?? from);
    const isOwn = isOwnHost(host);
    const named = isOwn
      ? this.#members.filter(({ pod }) => pod === own?.pod)
      : this.#visible(host, scope);
    const listening = named.filter((one) => one.port === port);
    const isOnHost = own === undefined || own.pod.hasHostNetwork === true;
    const mayBeMachine = isOwn
      ? isOnHost
      : isIp(host) || hasUnknown(host) || host.startsWith('host.');
    const published =
      listening.length === 0 && mayBeMachine
        ? this.#members.filter((one) => publishes(one, port))
        : [];
    // A Service may listen on another port than its pods.
    const found =
      [listening, published].find(({ length }) => length > 0) ??
      (isOwn ? named.filter((one) => one.port === null) : named);
    const inScope = found.filter(({ workload }) => workload.scope === scope);
    return nearest(
      at.file,
      inScope.length > 0 ? inScope : found,
      ({ workload }) => workload.at.file,
    );
  }

  #senderOf({ from, scope, at }: ClientCall): Member | undefined {
    return this.#members.find(
      ({ pod, workload }) =>
        pod.name === from &&
        (scope === undefined ? workload.at.file === at.file : workload.scope === scope),
    );
  }

  /** A name leads into another Kubernetes namespace only if it contains that namespace. */
  #visible(host: string, scope: string | undefined): readonly Member[] {
    const labels = host.split('.');
    const named = this.#named(host);
    const stated = named.filter(
      ({ pod }) => pod.namespace && pod.namespace === namespaceIn(host, pod),
    );
    if (stated.length > 0) return stated;
    const isLocal = Boolean(scope) && !isIp(host) && labels.length <= 2;
    return named.filter(
      ({ pod }) =>
        !pod.namespace || (!leadsElsewhere(host, pod) && (!isLocal || pod.namespace === scope)),
    );
  }

  /** Kubernetes appends a domain to a name. A pod's own name takes precedence over that of a Service. */
  #named(host: string): readonly Member[] {
    const name = this.#byName.has(host) || isIp(host) ? host : (host.split('.')[0] ?? '');
    const all = this.#byName.get(name) ?? [];
    const exact = all.filter(({ pod }) => pod.name.toLowerCase() === name);
    return exact.length > 0 ? exact : all;
  }
}
