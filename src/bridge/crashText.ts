/** The bridge's message when a node crashes on a fault of the simulation's own code, or stops at one of its limits. */
import { shorten } from '../base/shorten.ts';
import { limitIn } from '../base/simulationLimit.ts';
import type { ProcessCrashInput } from '../protocol/WorldInput.ts';

const WORD_CHARS_MAX = 40;

/** @param ports of the nodes, by their numbers */
export function crashText(
  { process, error, words }: ProcessCrashInput,
  ports: readonly number[],
): string {
  const port = ports[process];
  const who = port === undefined ? 'what connects programs to the nodes' : `node ${port}`;
  const command = words.map(shown).join(' ');
  const at = command === '' ? '' : ` at ${command}`;
  const next =
    port === undefined
      ? 'All connections were reset.'
      : `The others go on; its log holds its report, and RESTART ${port} on the control port starts it again.`;
  const again =
    command === ''
      ? 'What programs sent before repeats it: SAVE-WORKLOAD keeps that.'
      : 'The same command repeats it.';
  const limit = limitIn(error);
  const what =
    limit === null
      ? `crashed${at}: the simulation's own code failed (${error})`
      : `stopped${at}: it reached a limit of the simulation that real Redis does not have (${limit})`;
  return `${who} ${what}. ${next} ${again}`;
}

/** A word as one types it at redis-cli, but cut to length. */
function shown(word: string): string {
  const short = shorten(word, WORD_CHARS_MAX);
  return /^[\w.:*-]+$/.test(short) ? short : JSON.stringify(short);
}
