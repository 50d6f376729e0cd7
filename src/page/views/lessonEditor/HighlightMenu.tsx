import { isSameHighlight, toggleHighlight } from '../../../content/lessons/editing/editPicture.ts';
import type { Highlight } from '../../../model/formats/lessons/Lesson.ts';
import { isRemoved } from '../../../model/protocol/deployment.ts';
import { layoutStore } from '../../store/layout.ts';
import { currentOutline } from '../../store/lessonEditor/editor.ts';
import { edit } from '../../store/lessonEditor/edits.ts';
import { onNodeClick, selectionStore, selectNode } from '../../store/selection.ts';
import { DropItem, DropMenu, DropRule, DropSub } from '../../ui/DropMenu.tsx';
import { useT } from '../shared/language/useT.ts';
import { useIsLargeCluster } from '../shared/largeCluster/useIsLargeCluster.ts';
import type { RunSession, Workspace } from '../../store/session/session.ts';
import { useRun, useWorkspace } from '../../store/session/context.ts';

function toggle(workspace: Workspace, highlight: Highlight): void {
  edit(workspace, (outline) => toggleHighlight(outline, highlight));
}

/** Lists every node and link, for the keyboard and for links that the picture does not draw. */
export function HighlightMenu({ highlights }: { readonly highlights: readonly Highlight[] }) {
  const workspace = useWorkspace();
  const t = useT();
  const nodes = useRun(({ summary }) => summary?.nodes) ?? [];
  const names = nodes.filter((node) => !isRemoved(node)).map(({ name }) => name);
  const item = (highlight: Highlight) => {
    const label = [highlight].flat().join(' – ');
    const isChosen = highlights.some((one) => isSameHighlight(one, highlight));
    return (
      <DropItem key={label} isChosen={isChosen} onSelect={() => toggle(workspace, highlight)}>
        {label}
      </DropItem>
    );
  };
  if (useIsLargeCluster()) return null;
  return (
    <DropMenu look="quiet" align="start" trigger={t('lessonEditor.highlight')} hasChevron>
      {names.map(item)}
      <DropRule />
      {names.map((node) => (
        <DropSub key={node} title={t('lessonEditor.linksOf', { node })}>
          {names.filter((other) => other !== node).map((other) => item([node, other]))}
        </DropSub>
      ))}
    </DropMenu>
  );
}

/**
 * Makes a click on a node or a link toggle its highlight. In the Overview, a highlighted node stays
 * selected, so that a fault can act on it.
 *
 * @returns a function that stops
 */
export function highlightClicks(session: RunSession): () => void {
  const nameOf = (node: number): string => session.state.summary?.nodes[node]?.name ?? '';
  const onClick = (highlight: Highlight): void => {
    toggle(session.workspace, highlight);
    const { lesson, at = 0 } = currentOutline(session.workspace) ?? {};
    const isOn = lesson?.steps[at]?.highlights?.some((one) => isSameHighlight(one, highlight));
    if (!isOn || layoutStore.getState().showsMesh) selectNode(session, null);
  };
  const stops = [
    onNodeClick(session.workspace, () => {
      const { node } = selectionStore.get(session);
      if (node !== null) onClick(nameOf(node));
    }),
    selectionStore.subscribe(session, ({ node, link }, previous) => {
      const isInMesh = layoutStore.getState().showsMesh;
      if (link !== null && link !== previous.link) onClick([nameOf(link[0]), nameOf(link[1])]);
      else if (isInMesh && node !== null && node !== previous.node) onClick(nameOf(node));
    }),
  ];
  return () => stops.forEach((stop) => stop());
}
