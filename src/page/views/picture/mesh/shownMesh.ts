/** The model that the open run's mesh is drawing, for the contents of its panel. */
import type { MeshModel } from './MeshModel.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { createRunStore } from '../../../store/session/scoped.ts';
import { useScopedStore } from '../../../store/session/context.ts';

const store = createRunStore<{ readonly model: MeshModel | null }>(() => ({ model: null }));

export function setShownMesh(session: RunSession, model: MeshModel | null): void {
  store.set(session, { model });
}

export function useShownMesh<T>(select: (model: MeshModel | null) => T): T {
  return useScopedStore(store, ({ model }) => select(model));
}
