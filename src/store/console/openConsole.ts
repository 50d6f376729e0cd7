import type { NodeIndex } from '../../protocol/WorldInput.ts';
import { setConsoleNode } from './consoleLog.ts';
import { coverSide, layoutStore, setDockOpen, showSheetTab } from '../layout.ts';
import { allowedNow } from '../challenge/rules.ts';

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
  // Focus the input in the next animation frame, because the console panel may not be rendered
  // until then.
  requestAnimationFrame(() => document.getElementById('console-input')?.focus());
}
