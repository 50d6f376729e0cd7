import { useEffect } from 'react';
import { subscribeToSections } from '../../store/link/subscriptions.ts';
import type { Panel } from '../../views/shared/panels/Panel.ts';
import { Boundary } from '../notices/Boundary.tsx';
import { useWorkspace } from '../../store/session/context.ts';

/**
 * Renders a panel. While the panel is visible, this component also asks the simulation worker to
 * send the optional data that the panel needs.
 */
export function PanelPane({ panel }: { readonly panel: Panel }) {
  const workspace = useWorkspace();
  const { wants } = panel;
  useEffect(() => (wants ? subscribeToSections(workspace, wants) : undefined), [workspace, wants]);
  return (
    <Boundary key={panel.name}>
      <PanelContent panel={panel} />
    </Boundary>
  );
}

/** A separate component, so that `render` runs inside the error boundary. */
function PanelContent({ panel }: { readonly panel: Panel }) {
  return panel.render();
}
