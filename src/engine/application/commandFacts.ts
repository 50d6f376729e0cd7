/** Looks up the commands of a call in the command table of the run's server. */
import type { World } from '../kernel/World.ts';
import type { CommandFlag } from '../server/dispatch/Command.ts';
import { keyPositions } from '../server/dispatch/commandKeys.ts';
import type { CommandSpec } from '../server/dispatch/CommandSpec.ts';
import { findCommand } from '../server/dispatch/dispatch.ts';
import { tablesNamed } from '../server/tables.ts';
import type { RedisCall } from './program/readCall.ts';

function specOf(world: World, argv: readonly string[]): CommandSpec | null {
  const spec = findCommand(argv, tablesNamed(world.shared.setup.server));
  return 'error' in spec ? null : spec;
}

export function keysOfCall(world: World, { commands }: RedisCall): readonly string[] {
  const keys = commands.flatMap((argv) => {
    const spec = specOf(world, argv);
    return spec === null ? [] : keyPositions(spec, argv).flatMap((at) => argv[at] ?? []);
  });
  return [...new Set(keys)];
}

export function callHasFlag(world: World, { commands }: RedisCall, flag: CommandFlag): boolean {
  return commands.some((argv) => specOf(world, argv)?.flags.includes(flag));
}
