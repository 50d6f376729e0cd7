/**
 * Decides which server the address of a machine leads to. Deployment files rarely state such an address, so
 * the answer is usually a guess, and sometimes several machines fit.
 */
import { folderOf, pathInside } from '../../../../model/base/paths.ts';
import { hasUnknown } from '../../shell/Unknowns.ts';
import { isIp } from '../../texts/topology/ReportedAddress.ts';
import { areAlternatives } from '../compose/conflicts.ts';
import { isOwnHost, masterAddressesOf, publishes, type TargetAddress } from './Directory.ts';
import { isServer, lineOf, mayLead, wordsOf, type Member } from './Member.ts';

export interface MachineLookup {
  /** The servers at the address, on the chosen machine. The list is empty if the files deploy none. */
  readonly servers: readonly Member[];
  /** Whether the files state that the address belongs to that machine. */
  readonly isStated: boolean;
  /** The servers on other machines that fit equally well. */
  readonly rivals: readonly Member[];
}

/** An address in a member's `replicaof` or `sentinel monitor` line. */
interface Reference extends TargetAddress {
  readonly from: Member;
}

export class MachineAddresses {
  readonly #servers: readonly Member[];
  readonly #references: readonly Reference[];
  readonly #names: ReadonlySet<string>;
  /** The addresses that each machine states as its own. */
  readonly #stated = new Map<string, readonly string[]>();
  /** The host for which each machine was chosen among several. */
  readonly #chosenFor = new Map<string, string>();
  readonly #lookups = new Map<string, MachineLookup | null>();

  constructor(members: readonly Member[]) {
    this.#servers = members.filter(isServer);
    this.#references = members.flatMap(referencesOf);
    this.#names = new Set(
      members.flatMap(({ pod }) => [pod.name, ...pod.hostnames].map((one) => one.toLowerCase())),
    );
    for (const [place, own] of Map.groupBy(members, placeOf))
      this.#stated.set(
        place,
        own.flatMap(statedAddressesOf).filter((one) => !this.#names.has(one)),
      );
  }

  /** Returns null if the address is that of a container or a pod, or if no server publishes its port. */
  find(given: TargetAddress, from: Member): MachineLookup | null {
    const address = mapped(given, from);
    const key = JSON.stringify([address, from.workload.scope, placeOf(from)]);
    if (!this.#lookups.has(key)) this.#lookups.set(key, this.#lookUp(address, from));
    return this.#lookups.get(key) ?? null;
  }

  #lookUp(address: TargetAddress, from: Member): MachineLookup | null {
    const { host, port } = address;
    const users = this.#references.flatMap((one) =>
      one.host === host && one.port === port ? one.from : [],
    );
    const reachable = this.#servers.filter(
      (one) => publishes(one, port) && !areAlternatives(from.workload, one.workload),
    );
    const own = reachable.filter((one) => placeOf(one) === placeOf(from));
    // A project with a master and its replicas is a whole deployment, and another such project is an alternative to it.
    const isWhole =
      own.some((one) => this.#isFollowedByName(one)) &&
      !this.#namesOtherMachine(address, from) &&
      this.#mayHaveAddress(from, host);
    const publishing = isWhole ? own : reachable;
    if (publishing.length === 0 || !this.#isOfMachine(host, users)) return null;
    const owners = [...this.#stated].flatMap(([place, hosts]) =>
      hosts.includes(host) ? place : [],
    );
    const stated = publishing.filter((one) => owners.length === 1 && placeOf(one) === owners[0]);
    // A server that replicates from an address is elsewhere, unless it is the only server and announces that address.
    const isPlausible = (one: Member): boolean => mayLead(one) || !users.includes(one);
    const plausible = publishing.filter(isPlausible);
    if (stated.some(isPlausible) || (stated.length > 0 && plausible.length === 0))
      return { servers: stated, isStated: true, rivals: [] };
    const best = this.#mostLikely(plausible, address, from, users);
    const place = this.#choose(best, host, users);
    const servers = best.filter((one) => placeOf(one) === place);
    // If the other members use another address for the only master, this one may be that of a replica.
    const isSecond = isIp(host) && this.#chosenFor.get(place) !== host;
    const rivals = (isSecond ? plausible : best).filter((one) => placeOf(one) !== place);
    return { servers, isStated: false, rivals };
  }

  /** An undefined name in one project is more likely a mistake than the name of a machine. */
  #isOfMachine(host: string, users: readonly Member[]): boolean {
    if (isOwnHost(host) || hasUnknown(host) || this.#names.has(host)) return false;
    if (isIp(host)) return true;
    const places = new Set(users.filter(({ pod }) => pod.networks !== undefined).map(placeOf));
    const hasMaster = (place: string): boolean =>
      this.#servers.some((one) => placeOf(one) === place && mayLead(one));
    return places.size > 1 && !places.values().every(hasMaster);
  }

  /** Each preference applies only if some server satisfies it. */
  #mostLikely(
    servers: readonly Member[],
    address: TargetAddress,
    from: Member,
    users: readonly Member[],
  ): readonly Member[] {
    const { host } = address;
    const own = placeOf(from);
    const isSelfContained =
      !this.#namesOtherMachine(address, from) &&
      (users.some((one) => isServer(one) && placeOf(one) === own) ||
        users.every((one) => placeOf(one) === own));
    const folder = commonFolder(users.map(({ workload }) => workload.at.file));
    const preferences: readonly ((server: Member) => boolean)[] = [
      mayLead,
      (one) => this.#mayHaveAddress(one, host),
      (one) => isSelfContained && placeOf(one) === own,
      (one) => !this.#isFollowedByName(one),
      (one) => pathInside(folder, one.workload.at.file) !== null,
      (one) => users.some((user) => !isServer(user) && placeOf(user) === placeOf(one)),
    ];
    return preferences.reduce(
      (left, test) => (left.some(test) ? left.filter(test) : left),
      servers,
    );
  }

  /** A machine that states its IP addresses probably has no other. */
  #mayHaveAddress(member: Member, host: string): boolean {
    const stated = this.#stated.get(placeOf(member))?.filter(isIp) ?? [];
    return !isIp(host) || stated.length === 0 || stated.includes(host);
  }

  #namesOtherMachine({ host, port }: TargetAddress, from: Member): boolean {
    return this.#references.some(
      (one) =>
        placeOf(one.from) === placeOf(from) &&
        one.port === port &&
        one.host !== host &&
        isIp(one.host) &&
        !this.#names.has(one.host),
    );
  }

  /** Such a server already has a deployment in its own project. */
  #isFollowedByName({ pod, workload }: Member): boolean {
    return this.#references.some(
      ({ host, from }) =>
        isServer(from) && from.workload.scope === workload.scope && pod.hostnames.includes(host),
    );
  }

  /** Gives each host a machine of its own if it can, and then one without a replica of that host. */
  #choose(servers: readonly Member[], host: string, users: readonly Member[]): string {
    const places = [...new Set(servers.map(placeOf))];
    const free = places.filter((place) => (this.#chosenFor.get(place) ?? host) === host);
    const hasReplica = (place: string): boolean =>
      users.some((one) => isServer(one) && placeOf(one) === place);
    const place = free.find((one) => !hasReplica(one)) ?? free[0] ?? places[0] ?? '';
    if (isIp(host) && !this.#chosenFor.has(place)) this.#chosenFor.set(place, host);
    return place;
  }
}

/** The pods of a Swarm stack or a Kubernetes namespace count as one place, unless the files name their machines. */
function placeOf({ pod, workload }: Member): string {
  return pod.machine ?? workload.scope;
}

/** Applies `extra_hosts`. */
function mapped({ host, port }: TargetAddress, { pod }: Member): TargetAddress {
  const address = pod.mappedHosts?.get(host) ?? '';
  return { host: isIp(address) ? address : host, port };
}

function referencesOf(from: Member): readonly Reference[] {
  return masterAddressesOf(from).map((address) => ({ ...mapped(address, from), from }));
}

/** Returns the addresses that a member announces, binds to on its machine, or publishes its ports on. */
export function statedAddressesOf({ pod, variants: [lines = []] }: Member): readonly string[] {
  const announced = lineOf(lines, '(?:sentinel |\\w+-)announce-ip');
  const bind = pod.hasHostNetwork ? lineOf(lines, 'bind') : undefined;
  return [
    ...(announced ? wordsOf(announced).slice(-1) : []),
    ...(bind ? wordsOf(bind).slice(1).join(' ').split(' ').filter(isIp) : []),
    ...(pod.publishedOn ?? []),
  ]
    .map((host) => host.toLowerCase())
    .filter((host) => !isOwnHost(host) && !hasUnknown(host) && host !== '::');
}

function commonFolder(files: readonly string[]): string {
  let folder = folderOf(files[0] ?? '');
  while (folder !== folderOf(folder) && files.some((file) => pathInside(folder, file) === null))
    folder = folderOf(folder);
  return folder;
}
