import type { NodeIndex } from '../../protocol/WorldInput.ts';
import { setConsoleNode } from './consoleLog.ts';
import { coverSide, layoutStore, setDockOpen, showSheetTab } from '../layout.ts';
import { allowedNow } from '../challenge/rules.ts';

let isFocusWanted = false;

/** Opens redis-cli connected to this node, and focuses it. */
export function openConsole(node: NodeIndex): void {
  setConsoleNode(node);
  showConsole();
}

/** Opens redis-cli and moves the focus into it. */
export function showConsole(): void {
  coverSide(null);
  // The workbench of a challenge has its own redis-cli, outside the dock.
  if (allowedNow() === undefined || layoutStore.getState().showsCharts)
    setDockOpen('console', true);
  showSheetTab('console');
  isFocusWanted = true;
  // A menu or a panel that is closing may hold the focus until the next animation frame.
  requestAnimationFrame(() => focusConsole(document.getElementById('console-input')));
}

/** Gives the console's input the focus that `showConsole` has asked for. The input may load later. */
export function focusConsole(input: HTMLElement | null): void {
  if (input === null || !isFocusWanted) return;
  input.focus();
  isFocusWanted = document.activeElement !== input;
}
