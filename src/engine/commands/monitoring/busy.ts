/**
 * Traces a command that is blocking the server. Redis records it only afterwards, but a user who
 * wonders why a node is unresponsive should not have to wait for the slow log.
 */
import { runsScript, type Call, type CommandSpec } from '../../server/CommandSpec.ts';
import { emit } from '../../kernel/trace.ts';
import { redactedArguments } from './redactedArguments.ts';

/**
 * A command that takes more than this many µs makes the server miss a serverCron tick at the
 * default hz.
 */
export const BUSY_US = 100_000;
/** Maximum number of the command's characters in the trace. */
export const SHOWN_MAX = 40;

/** Hook for a command that started at the current time and whose CPU cost has been charged. */
export function noteBusy({ world, server, argv }: Call, spec: CommandSpec, lastsUs: number): void {
  // A slow script emits its own event while it runs.
  if (lastsUs < BUSY_US || runsScript(spec)) return;
  const words = redactedArguments(spec.name, argv).slice(0, 4).join(' ').slice(0, SHOWN_MAX);
  emit(world, server.process, 'node.busy', { command: words, lastsUs });
}
