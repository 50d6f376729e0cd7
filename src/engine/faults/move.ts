/**
 * A server that comes back elsewhere, as a container does that is started anew: same files, another IP; or another port,
 * where real programs connect, since all machines there have the one IP at which they are reached.
 */
import { hostIp } from '../../formats/setup/expandSetup.ts';
import { endpointAt } from '../connections/endpoints.ts';
import { hostOf, listenerAt } from '../kernel/Host.ts';
import type { Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';

/** @param port of a live world, see `whyNotMove` */
export function move(world: World, process: Process, port: number | undefined): void {
  if (port === undefined) return moveHost(world, process);
  process.port = port;
  endpointAt(world.clients, hostOf(world, process).ip, port);
}

/**
 * Gives the process's machine the first address that nobody has; one that was given up may be given again. Clients
 * know their servers by name, and try the new address like the others.
 */
function moveHost(world: World, { host, port }: Process): void {
  const taken = new Set(world.hosts.map(({ ip }) => ip));
  let at = world.hosts.length;
  while (taken.has(hostIp(at))) at++;
  const ip = hostIp(at);
  // A new list: where addresses lead is worked out once for each.
  world.hosts = world.hosts.map((one) => (one.index === host ? { ...one, ip } : one));
  endpointAt(world.clients, ip, port);
}

/** Why it cannot have another address; null = it can. */
export function whyNotMove(
  world: World,
  process: Process,
  port: number | undefined,
): string | null {
  const { processes, shared } = world;
  const { name, host } = process;
  if (shared.setup.live !== undefined) {
    if (port === undefined)
      return `node ${name} is reached from outside: its new address is another port, and none is named`;
    const there = processes[listenerAt(world, hostOf(world, process).ip, port)];
    return there === undefined ? null : `port ${port} belongs to node ${there.name}`;
  }
  if (port !== undefined) return `node ${name} gets another IP and keeps its port`;
  const other = processes.find((one) => one !== process && one.host === host);
  return other === undefined
    ? null
    : `node ${name} shares its machine with ${other.name}, which would lose its address`;
}
