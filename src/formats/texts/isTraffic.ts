/**
 * Decides whether a pasted text that matches no known format may be a list of commands to replay.
 * If not, the UI reports the text as unrecognized.
 */
import { formatOfCommands } from '../replay/CommandReader.ts';
import { hasInvalidUtf8 } from '../decodeText.ts';
import type { ServerKnowledge } from './ServerKnowledge.ts';

/** Number of lines to sample. */
const LINES_SEEN = 100;

export async function isTraffic(text: string, knowledge: ServerKnowledge): Promise<boolean> {
  // Treat text with invalid characters as commands, so that the replay parser gets it and reports
  // which lines are bad.
  if (hasInvalidUtf8(text) || text.includes('\0')) return true;
  const lines = text.split(/[\r\n]+/).filter((line) => !/^\s*(?:#|$)/.test(line));
  const seen = lines.slice(0, LINES_SEEN);
  if (seen.length === 0 || formatOfCommands(seen) !== 'commands') return true;
  const names = await knowledge.commandNames();
  const isCommand = (line: string): boolean => {
    const name = /^\s*["']?([\w.-]+)/.exec(line)?.[1]?.toLowerCase() ?? '';
    // Also accept names with a dot, such as `JSON.SET`, as module commands.
    return names.has(name) || /^\w+\.\w+$/.test(name);
  };
  return seen.filter(isCommand).length * 2 >= seen.length;
}
