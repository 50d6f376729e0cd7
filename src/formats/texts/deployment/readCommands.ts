/**
 * Reads redis-server command lines from any source: a script, a systemd unit, `docker run` or `ps`.
 */
import type { InputText } from '../InputText.ts';
import type { Findings } from '../TextReading.ts';
import { confsOf } from './confsOf.ts';
import { countServers, serverCommandsIn } from './ServerCommand.ts';
import type { ServerKnowledge } from '../ServerKnowledge.ts';

export async function readCommands(
  { lines, from }: InputText,
  knowledge: ServerKnowledge,
): Promise<Findings | null> {
  let parts: string[] = [];
  const commands = lines.flatMap((text, index) => {
    if (/^\s*#/.test(text)) return [];
    parts.push(text.replace(/\\\s*$/, ' '));
    // The command continues on the next line.
    if (/\\\s*$/.test(text)) return [];
    const whole = parts.join('');
    const first = from + index + 1 - parts.length;
    parts = [];
    return serverCommandsIn(whole, first);
  });
  const confs = await confsOf(knowledge, commands);
  const counts = countServers(commands, lines.join('\n'));
  if (confs.length === 0 && counts === null) return null;
  return { confs, ...(counts !== null && { counts }) };
}
