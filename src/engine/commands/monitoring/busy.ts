/**
 * Says in the trace which command keeps a server from everything else. The node itself knows only afterwards;
 * whoever wonders why it is silent should not have to wait for its slow log.
 */
import { runsScript, type Call, type CommandSpec } from '../../server/CommandSpec.ts';
import { emit } from '../../kernel/trace.ts';
import { shownWords } from './shownWords.ts';

/** A command that takes longer makes the server miss a tick of serverCron at the default hz, µs. */
export const BUSY_US = 100_000;
/** Characters of the command that are shown. */
export const SHOWN_MAX = 40;

/** Hook: the command began at the present moment and has been charged for. */
export function noteBusy({ world, server, argv }: Call, spec: CommandSpec, lastsUs: number): void {
  // A slow script says so itself, while it runs.
  if (lastsUs < BUSY_US || runsScript(spec)) return;
  const words = shownWords(spec.name, argv).slice(0, 4).join(' ').slice(0, SHOWN_MAX);
  emit(world, server.process, 'node.busy', { command: words, lastsUs });
}
