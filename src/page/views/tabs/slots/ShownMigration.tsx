import { useEffect, type ReactNode } from 'react';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { MigrationDrawing } from '../../picture/migration/MigrationDrawing.tsx';
import { useRun, useWorkspace } from '../../../store/session/context.ts';

/** @param slot -1 for the latest migration */
export function ShownMigration({ slot }: { readonly slot: number }): ReactNode {
  const workspace = useWorkspace();
  useEffect(() => subscribeToSections(workspace, { migrationOf: slot }), [workspace, slot]);
  const summary = useRun((run) => run.summary);
  if (!summary?.migration) return null;
  const { migration, nodes, typed } = summary;
  return <MigrationDrawing view={migration} nodes={nodes} commands={typed?.commands ?? []} />;
}
