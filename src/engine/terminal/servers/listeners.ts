/** The addresses at which a lab's servers listen. The machine has only its loopback interface. */
import type { Listener } from '../../../shell/system/Platform.ts';
import { listenAddressOf } from '../../cluster/membership/addresses.ts';
import type { World } from '../../kernel/World.ts';
import { addressNamed } from '../../network/names.ts';
import { isLoopback } from '../../network/routes.ts';
import { configText } from '../../server/config/config.ts';

const WILDCARDS: ReadonlyMap<string, string> = new Map([
  ['*', '0.0.0.0'],
  ['0.0.0.0', '0.0.0.0'],
  ['::*', '::'],
  ['::', '::'],
]);

/** Resolves one word of `bind`. Returns null if the machine does not have the address. */
export function bindableIp(world: World, word: string): string | null {
  const name = word.replace(/^-/, '');
  const ip = addressNamed(world, name);
  return WILDCARDS.get(name) ?? (isLoopback(ip) ? ip : null);
}

function boundIps(world: World, node: number): readonly string[] {
  const server = world.servers[node];
  const words = server ? configText(server, 'bind').split(' ') : [];
  return words.flatMap((word) => bindableIp(world, word) ?? []);
}

export function coversAddress(bound: string, ip: string): boolean {
  return bound === ip || bound === (ip.includes(':') ? '::' : '0.0.0.0');
}

export function isBoundTo(world: World, node: number, ip: string): boolean {
  return boundIps(world, node).some((bound) => coversAddress(bound, ip));
}

export function listListeners(world: World): readonly Listener[] {
  return [...(world.lab ?? [])].flatMap(([node, { pid }]) => {
    const { port, busPort } = listenAddressOf(world, node);
    const ports = world.servers[node]?.cluster ? [port, busPort] : [port];
    return boundIps(world, node).flatMap((ip) => ports.map((one) => ({ pid, ip, port: one })));
  });
}
