/** Commands as inputs of a trial. */
import { must } from '../../base/assert.ts';
import { quoteArgument, splitWords } from '../../base/splitWords.ts';
import { holdsData } from '../../protocol/deployment.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { NodeIndex, WorldInput } from '../../protocol/WorldInput.ts';

/** The terminal in which people type: what is tried is what will be done. */
const CONSOLE = 0;
/** A Sentinel's line of configuration, up to the name of the master. */
export const DOWN_AFTER = 'sentinel down-after-milliseconds ';
/** The same of a line that describes a user, and the rules that let one do everything. */
export const USER = 'user ';
export const EVERY_RIGHT = '+@all ~* &*';

export function consoleCommand(node: NodeIndex, line: string, console = CONSOLE): WorldInput {
  const argv = must(splitWords(line), 'we quote what we type');
  return { type: 'console.command', console, node, argv, follow: false };
}

/** The command that changes a directive while the server runs. */
export function configSet(name: string, value: string): string {
  if (name.startsWith(USER))
    return `ACL SETUSER ${quoteArgument(name.slice(USER.length))} ${value}`;
  return `CONFIG SET ${name} ${quoteArgument(value)}`;
}

/** The first of the consoles that change settings, one for each node: a dead node keeps nobody else waiting. */
const SETTING_CONSOLE = 10_000;

/** Commands that give the running nodes of one setup the directives of another. */
export function settingInputs(from: RunSetup, to: RunSetup): readonly WorldInput[] {
  return to.processes.flatMap((process, node) => {
    const isServer = holdsData(process);
    const had = { ...(isServer ? from.config : {}), ...from.processes[node]?.config };
    const has = { ...(isServer ? to.config : {}), ...process.config };
    return Object.entries(has)
      .filter(([name, value]) => had[name] !== value)
      .map(([name, value]) => {
        const line = isServer
          ? configSet(name, value)
          : `SENTINEL SET ${name.slice(DOWN_AFTER.length)} down-after-milliseconds ${value}`;
        return consoleCommand(node, line, SETTING_CONSOLE + node);
      });
  });
}
