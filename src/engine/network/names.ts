/**
 * Names of machines. All ask the same directory, and who asks does nothing else until the answer comes, as with
 * getaddrinfo. A name can be lost while its machine goes on, or ends (`name.lose`). Rule NT22.
 */
import { hostnameOf } from '../../formats/setup/hostnameOf.ts';
import { hostOf } from '../kernel/Host.ts';
import type { Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { isIp } from './ip.ts';

export interface Resolved {
  /** `` = nobody has that name now. */
  readonly ip: string;
  /** How long the answer takes, µs. */
  readonly waitUs: number;
}

const LOOPBACK = '127.0.0.1';

/** The address that a name, or an address as text, stands for now. */
export function resolveName(world: World, name: string): Resolved {
  const named = isIp(name) ? undefined : processNamed(world, name);
  const lost = world.nodeFaults.find(
    ({ type, node }) => type === 'name.lose' && node === named?.index,
  );
  if (lost !== undefined) return { ip: '', waitUs: lost.amount };
  const ip = addressNamed(world, name);
  return { ip: isIp(ip) ? ip : '', waitUs: 0 };
}

/**
 * The address of the machine of that name, whether anybody still finds it or not: for the trace and for displays. Any
 * other name stays as it is.
 */
export function addressNamed(world: World, name: string): string {
  if (isIp(name)) return name;
  if (name.toLowerCase() === 'localhost') return LOOPBACK;
  const process = processNamed(world, name);
  return process === undefined ? name : hostOf(world, process).ip;
}

function processNamed({ processes }: World, name: string): Process | undefined {
  const wanted = name.toLowerCase();
  return processes.find((process) => hostnameOf(process.name) === wanted);
}
