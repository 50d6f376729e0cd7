import { createWorkspaceStore } from '../../../store/session/scoped.ts';

interface ProgramView {
  /** The page that covers the editor. */
  readonly cover: 'reference' | 'latest' | null;
}

export const programViewStore = createWorkspaceStore<ProgramView>(() => ({ cover: null }));
