import type { TerminalHint } from '../../protocol/terminal/TerminalHint.ts';
import type { World } from '../kernel/World.ts';
import { addressNamed } from '../network/names.ts';
import { isLoopback } from '../network/routes.ts';

/** Returns a hint if one of these hosts is not the lab's machine. */
export function hintForAddress(world: World, hosts: readonly string[]): TerminalHint | null {
  const address = hosts.find((host) => host !== '' && !isLoopback(addressNamed(world, host)));
  return world.lab === undefined || address === undefined
    ? null
    : { code: 'unknownAddress', address };
}
