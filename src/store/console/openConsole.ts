import type { NodeIndex } from '../../protocol/WorldInput.ts';
import { setConsoleNode } from './consoleLog.ts';
import { coverSide, setDockOpen, showSheetTab } from '../layout.ts';

/** redis-cli on this node, ready to be typed into. */
export function openConsole(node: NodeIndex): void {
  setConsoleNode(node);
  showConsole();
}

/** Opens redis-cli and moves the focus into it. */
export function showConsole(): void {
  coverSide(null);
  setDockOpen('console', true);
  showSheetTab('console');
  // The panel may be rendered only now.
  requestAnimationFrame(() => document.getElementById('console-input')?.focus());
}
