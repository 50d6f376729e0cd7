import { fail, ok, type Result } from '../../base/Result.ts';
import type { RequestError } from '../../protocol/messages.ts';
import type { TerminalInput } from '../../protocol/terminal/TerminalInput.ts';
import { resolvePath } from '../../shell/paths.ts';
import { giveTerminalInput } from '../../shell/system/terminalInput.ts';
import { flushConnections } from '../connections/connections.ts';
import type { World } from '../kernel/World.ts';
import { platformOf, terminalsOf } from './TerminalsState.ts';

export function applyTerminalInput(world: World, input: TerminalInput): Result<null, RequestError> {
  if (world.lab !== undefined && world.hosts.some(({ isUp }) => !isUp))
    return fail({ code: 'input.noPower', text: 'that machine has no power' });
  const platform = platformOf(world);
  if (input.type === 'file.save') {
    const error = platform.files.write(resolvePath('/', input.path), input.text);
    return error === null
      ? ok(null)
      : fail({ code: 'input.badFile', text: `${input.path}: ${error}` });
  }
  giveTerminalInput(terminalsOf(world).system, platform, input);
  flushConnections(world);
  return ok(null);
}
