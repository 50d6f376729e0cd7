/** Applies the options of a link that open a panel: `console`, `log=A/1` or `tab=slots`. */
import type { RunOpened } from '../../model/protocol/messages.ts';
import { appendEntry } from '../store/console/consoleLog.ts';
import { openConsole } from '../store/console/openConsole.ts';
import { showCommand } from '../store/console/showCommand.ts';
import { currentPanelName } from '../store/currentPanelName.ts';
import {
  openNodePanel,
  setDockOpen,
  showCentreTab,
  showInspectorTab,
  showSheetTab,
} from '../store/layout.ts';
import { selectNode } from '../store/selection.ts';
import type { Workspace } from '../store/session/session.ts';

export function showLinkedPanel(
  workspace: Workspace,
  options: URLSearchParams,
  { summary, commands = [] }: RunOpened,
): void {
  const tab = options.get('tab');
  if (tab !== null) {
    // Panels that an earlier link opened would cover the tab.
    setDockOpen('nodes', false);
    setDockOpen('console', false);
    showCentreTab(workspace.session, currentPanelName(tab));
  }
  const logged = summary.nodes.find(({ name }) => name === options.get('log'));
  if (logged !== undefined) {
    selectNode(workspace.session, logged.index);
    openNodePanel('inspector');
    showInspectorTab('log');
    showSheetTab(workspace.session, 'inspector');
  }
  for (const { node, argv, replies } of commands) {
    showCommand(workspace.session, node, argv);
    for (const { text, isError } of replies)
      appendEntry(workspace.session, isError ? 'error' : 'reply', text);
  }
  const last = commands.at(-1);
  if (last !== undefined) openConsole(workspace.session, last.node);
}
