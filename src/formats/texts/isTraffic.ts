/** Whether a text that nothing marks may be meant for replay: else it is told that nobody knows it. */
import { formatOfCommands } from '../replay/CommandReader.ts';
import { hasNoText } from '../decodeText.ts';
import type { ServerKnowledge } from './ServerKnowledge.ts';

/** So many lines tell it. */
const LINES_SEEN = 100;

export async function isTraffic(text: string, knowledge: ServerKnowledge): Promise<boolean> {
  // A damaged text is refused by its lines there.
  if (hasNoText(text) || text.includes('\0')) return true;
  const lines = text.split(/[\r\n]+/).filter((line) => !/^\s*(?:#|$)/.test(line));
  const seen = lines.slice(0, LINES_SEEN);
  if (seen.length === 0 || formatOfCommands(seen) !== 'commands') return true;
  const names = await knowledge.commandNames();
  const isCommand = (line: string): boolean => {
    const name = /^\s*["']?([\w.-]+)/.exec(line)?.[1]?.toLowerCase() ?? '';
    // Commands of modules have a point in their names.
    return names.has(name) || /^\w+\.\w+$/.test(name);
  };
  return seen.filter(isCommand).length * 2 >= seen.length;
}
