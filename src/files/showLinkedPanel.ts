/** Applies the options of a link that show where its run's message is: `console`, or `log=A/1`. */
import { commandText } from '../formats/lessons/readableText.ts';
import type { RunOpened } from '../protocol/messages.ts';
import { appendEntry, clearConsole } from '../store/console/consoleLog.ts';
import { openConsole } from '../store/console/openConsole.ts';
import { openNodePanel, showInspectorTab, showSheetTab } from '../store/layout.ts';
import { askHost } from '../store/link/link.ts';
import { selectNode } from '../store/selection.ts';

export async function showLinkedPanel(
  options: URLSearchParams,
  { summary, commands = [] }: RunOpened,
): Promise<void> {
  const logged = summary.nodes.find(({ name }) => name === options.get('log'));
  if (logged !== undefined) {
    selectNode(logged.index);
    openNodePanel('inspector');
    showInspectorTab('log');
    showSheetTab('inspector');
  }
  const last = commands.at(-1);
  if (!options.has('console') || last === undefined) return;
  // The replay prints its replies without their commands. They arrive before this answer.
  await askHost('branch.list', null);
  clearConsole();
  for (const { node, argv, replies } of commands) {
    const card = summary.nodes[node];
    appendEntry('prompt', commandText(argv), card && `${card.ip}:${card.port}> `);
    for (const { text, isError } of replies) appendEntry(isError ? 'error' : 'reply', text);
  }
  openConsole(last.node);
}
