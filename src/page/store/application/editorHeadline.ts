import { createWorkspaceStore } from '../session/scoped.ts';

/** What the headline says instead of the open run's result, while the editor has another program or a search. */
export const editorHeadlineStore = createWorkspaceStore<'changed' | 'searching' | null>(() => null);
