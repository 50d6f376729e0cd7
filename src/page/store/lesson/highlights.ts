/** The nodes and links that the picture emphasizes. The lesson player and the lesson editor set them. */
import type { Highlight } from '../../../model/formats/lessons/Lesson.ts';
import type { Workspace } from '../session/session.ts';
import { createWorkspaceStore } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

export const highlightsStore = createWorkspaceStore<{ readonly list: readonly Highlight[] }>(
  () => ({
    list: [],
  }),
);

export function setHighlights(workspace: Workspace, list: readonly Highlight[]): void {
  if (JSON.stringify(list) !== JSON.stringify(highlightsStore.get(workspace).list))
    highlightsStore.set(workspace, { list });
}

export function useIsHighlighted(name: string): boolean {
  return useScopedStore(highlightsStore, ({ list }) => list.includes(name));
}

export function useHighlights(): readonly Highlight[] {
  return useScopedStore(highlightsStore, ({ list }) => list);
}

/** Returns the ends of the highlighted links whose nodes both exist. */
export function highlightedLinks(
  list: readonly Highlight[],
  indexOf: (name: string) => number,
): readonly (readonly [number, number])[] {
  return list
    .flatMap((one) =>
      typeof one === 'string' ? [] : [[indexOf(one[0]), indexOf(one[1])] as const],
    )
    .filter((ends) => !ends.includes(-1));
}
