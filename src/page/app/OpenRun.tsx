import { useSyncExternalStore, type ReactNode } from 'react';
import { SessionContext } from '../store/session/context.ts';
import type { Workspace } from '../store/session/session.ts';

interface OpenRunProps {
  readonly workspace: Workspace;
  readonly children: ReactNode;
}

/** Gives its children whichever run is open in the workspace. */
export function OpenRun({ workspace, children }: OpenRunProps): ReactNode {
  const session = useSyncExternalStore(workspace.onOpen, () => workspace.session);
  return <SessionContext value={session}>{children}</SessionContext>;
}
