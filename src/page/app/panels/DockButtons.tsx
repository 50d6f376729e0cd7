/** The controls that open and close the docked panels. */
import { PanelRight, Terminal } from 'lucide-react';
import { useT } from '../../views/shared/language/useT.ts';
import { useBehaviour } from '../../store/behaviourOf.ts';
import { showConsole } from '../../store/console/openConsole.ts';
import { setDockOpen, showNodeList, useLayout } from '../../store/layout.ts';
import { IconButton } from '../../ui/IconButton.tsx';
import { useCover } from './Docks.tsx';
import { listTerminals, useTerminals } from '../../store/terminal/terminals.ts';
import { useSession } from '../../store/session/context.ts';

/** A run without the page's own redis-cli has this button only while its terminals are closed. */
export function TerminalButton() {
  const session = useSession();
  const t = useT();
  const isOpen = useLayout(({ openDocks }) => openDocks.includes('console'));
  const { hasConsole } = useBehaviour();
  const isAtConsole = useTerminals(
    (state) => state.isAtConsole && !state.showsFiles && listTerminals(session)[0] === 1,
  );
  const showsTerminal = useLayout(({ workbenchPart }) => workbenchPart === 'terminal');
  const showsConsole = isOpen && showsTerminal && isAtConsole;
  if (!hasConsole && isOpen) return null;
  return (
    <IconButton
      look="plain"
      label={hasConsole ? 'redis-cli' : t('app.terminal')}
      keys="/"
      icon={<Terminal size={16} aria-hidden />}
      pressed={showsConsole}
      onClick={() => (showsConsole ? setDockOpen('console', false) : showConsole(session))}
    />
  );
}

export function NodesButton() {
  const { isOpen, toggle } = useNodeList();
  return (
    <IconButton
      look="plain"
      label={useT()('shards.tab')}
      icon={<PanelRight size={16} aria-hidden />}
      pressed={isOpen}
      onClick={toggle}
    />
  );
}

/** Whether the side panel shows the node list or a node, and the function that opens or closes it. */
export function useNodeList(): { readonly isOpen: boolean; readonly toggle: () => void } {
  const isCovered = useCover() !== undefined;
  const isOpen =
    useLayout(
      ({ openDocks, nodePane }) =>
        openDocks.includes('nodes') && (nodePane === 'list' || nodePane === 'inspector'),
    ) && !isCovered;
  return { isOpen, toggle: () => (isOpen ? setDockOpen('nodes', false) : showNodeList()) };
}
