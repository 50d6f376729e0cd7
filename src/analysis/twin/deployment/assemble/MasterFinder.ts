/** Finds the servers that a `replicaof` or `sentinel monitor` line means, and states what had to be guessed. */
import { hasUnknown } from '../../shell/Unknowns.ts';
import { fact, type Fact } from '../../texts/TextReading.ts';
import { isIp } from '../../texts/topology/ReportedAddress.ts';
import { areAlternatives } from '../compose/conflicts.ts';
import { problemAt } from '../problemAt.ts';
import type { DirectiveLine } from '../Workload.ts';
import {
  addressIn,
  Directory,
  isContainerAddress,
  isOwnHost,
  leadsElsewhere,
} from './Directory.ts';
import { MachineAddresses } from './MachineAddresses.ts';
import { isServer, mayLead, type Member } from './Member.ts';

export interface MasterLookup {
  /** A name may stand for several pods, as that of a Service does. */
  readonly servers: readonly Member[];
  /** The substitution, if the files do not state where the address leads. */
  readonly guess?: Fact | undefined;
  /** The servers of other machines or projects that fit equally well. */
  readonly rivals: readonly Member[];
}

export class MasterFinder {
  readonly #directory: Directory;
  readonly #machines: MachineAddresses;

  constructor(members: readonly Member[]) {
    this.#directory = new Directory(members.filter(isServer));
    this.#machines = new MachineAddresses(members);
  }

  find(line: DirectiveLine, from: Member): MasterLookup {
    const address = addressIn(line);
    const { host } = address;
    const ofMachine = this.#machines.find(address, from);
    const { servers, rivals } = ofMachine ?? byProject(this.#directory.find(address, from), from);
    const master = servers.find(mayLead) ?? servers[0];
    if (master === undefined || hasUnknown(host) || ofMachine?.isStated)
      return { servers, rivals: [] };
    if (rivals.length > 0)
      return { servers, rivals, guess: askAboutMachine(from, line, master, rivals) };
    if (ofMachine === null ? isUnjoined(host, from, master) : isNeighbour(host, from, master))
      return { servers, rivals, guess: unknownHost(from, line, master) };
    const assumed = fact('assumeMachineAddress', { host, master: master.label });
    return { servers, rivals, guess: ofMachine ? assumed : undefined };
  }
}

/** Several Compose projects may have a container with one name. Only those on the same machine can be reached by it. */
function byProject(found: readonly Member[], from: Member): Omit<MasterLookup, 'guess'> {
  if (from.pod.networks === undefined) return { servers: found, rivals: [] };
  const possible = found.filter(({ workload }) => !areAlternatives(from.workload, workload));
  const { scope } =
    (possible.find(({ pod }) => pod.machine === from.pod.machine) ?? possible[0])?.workload ?? {};
  const servers = possible.filter(({ workload }) => workload.scope === scope);
  return { servers, rivals: possible.filter((one) => !servers.includes(one) && mayLead(one)) };
}

function askAboutMachine(
  from: Member,
  line: DirectiveLine,
  master: Member,
  rivals: readonly Member[],
): Fact {
  const { host } = addressIn(line);
  const placeOf = ({ label, workload }: Member): string => `${label} (${workload.at.file})`;
  const params = {
    host,
    master: placeOf(master),
    rivals: rivals.slice(0, 3).map(placeOf).join(', '),
  };
  const variant = master.pod.hostnames.includes(host) ? 'project' : '';
  return problemAt('warning', 'unknownMachine', host, line.at, {
    ...params,
    name: from.workload.name,
    variant,
  });
}

/** Whether an address seems to be that of a container on the same Docker host. */
function isNeighbour(host: string, { pod }: Member, master: Member): boolean {
  const isBridged = Boolean(pod.networks?.length) && pod.machine !== undefined;
  return isBridged && pod.machine === master.pod.machine && isContainerAddress(host);
}

/** Whether a name is that of a container in a bridge network which the user of that name is not known to share. */
function isUnjoined(host: string, from: Member, master: Member): boolean {
  const areBridged = [from, master].every(({ workload }) => workload.bridges?.length);
  const isOfContainer = master.pod.hostnames.includes(host) && !from.pod.mappedHosts?.has(host);
  return areBridged && isOfContainer && from.pod.machine !== master.pod.machine;
}

/** An address that the files do not define is an error if they define all others. */
export function unknownHost(from: Member, line: DirectiveLine, master: Member): Fact {
  const { workload } = from;
  const { host } = addressIn(line);
  const isLocal = isOwnHost(host) || (!isIp(host) && /^[^.]+$|\.svc(?:\.|$)/.test(host));
  const variant = variantOf(host, from, master);
  const isWrong =
    isLocal &&
    variant === '' &&
    master.workload.knowsAllHosts === true &&
    master.workload.scope === workload.scope;
  const params = { name: workload.name, host, master: master.label, variant };
  return isWrong
    ? problemAt('error', 'wrongHost', workload.name, line.at, params)
    : problemAt('warning', 'unknownHost', workload.name, line.at, params);
}

function variantOf(host: string, from: Member, master: Member): string {
  const { name, hostnames } = master.pod;
  if (isNeighbour(host, from, master)) return 'container';
  if (isUnjoined(host, from, master)) return 'project';
  const isNamed = [name, ...hostnames].includes(host.split('.')[0] ?? '');
  return isNamed && leadsElsewhere(host, master.pod) ? 'namespace' : '';
}
