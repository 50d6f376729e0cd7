import { useEffect, useMemo, type KeyboardEvent, type ReactNode } from 'react';
import { cutsBetween } from '../../../../model/protocol/network/Reachability.ts';
import { giveTogether } from '../../../store/actions.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { announceMesh } from '../../../store/layout.ts';
import { useHighlights } from '../../../store/lesson/highlights.ts';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { useSelection } from '../../../store/selection.ts';
import { SiteMenu } from '../faults/SiteMenu.tsx';
import { WithSuspects } from '../cards/suspects/WithSuspects.tsx';
import { Mesh } from './Mesh.tsx';
import type { MeshHandlers } from './MeshDrawing.tsx';
import {
  clearMeshSelection,
  meshHandlersOf,
  selectedMessageStore,
  watchSelectedMessage,
} from './meshSelection.ts';
import { LinkPanel } from './panel/LinkPanel.tsx';
import { MessagePanel } from './panel/MessagePanel.tsx';
import { NodePanel } from './panel/NodePanel.tsx';
import styles from './panel/Panel.module.css';
import { useNewsClicker } from './panel/useNewsClicker.ts';
import { setShownMesh, useShownMesh } from './shownMesh.ts';
import type { RunSession } from '../../../store/session/session.ts';
import {
  useBound,
  useRun,
  useScopedStore,
  useSession,
  useWorkspace,
} from '../../../store/session/context.ts';

interface RunMeshProps {
  /** The contents of the panel while nothing is selected. Without them, the panel appears only for a selection. */
  readonly children?: ReactNode;
  /** Contents of the panel that a selected node does not replace. They precede its details. */
  readonly pinned?: ReactNode;
  /** Buttons beside the legend, which give way to the panel of a message. */
  readonly controls?: ReactNode;
}

/** The mesh of the open run, beside the panel of the selected message, node or link. It fills its parent. */
export function RunMesh({ children, pinned, controls }: RunMeshProps): ReactNode {
  const session = useSession();
  const workspace = useWorkspace();
  const visitId = useRun((run) => run.visitId);
  const node = useSelection((selection) => selection.node);
  const link = useSelection((selection) => selection.link);
  const message = useScopedStore(selectedMessageStore, (state) => state.message);
  const messageId = message?.id ?? null;
  const highlights = useHighlights();
  const selection = useMemo(
    () => ({ node, link, messageId, highlights }),
    [node, link, messageId, highlights],
  );
  useEffect(() => subscribeToSections(workspace, { gossipOf: node ?? -1 }), [workspace, node]);
  useEffect(() => watchSelectedMessage(session), [session]);
  useEffect(announceMesh, []);
  useNewsClicker();
  const handlers = useHandlers();
  // A process that has ended knows nothing, so the panel goes on explaining its failover.
  const hasEnded = useShownMesh((model) => model?.nodes.find((one) => one.node === node)?.hasEnded);
  const details =
    (message && <MessagePanel message={message} />) ||
    (link && <LinkPanel link={link} />) ||
    (node !== null && !hasEnded && <NodePanel key={node} node={node} />);
  const closeOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !details) return;
    event.preventDefault();
    event.stopPropagation();
    clearMeshSelection(session);
  };
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- it only receives the keys of its controls
    <div className={styles.room} onKeyDown={closeOnEscape}>
      <div className={styles.both}>
        <WithSuspects hasOpinions>
          <Mesh
            key={visitId}

            selection={selection}
            handlers={handlers}
            controls={!message && controls}
            onModel={useBound(setShownMesh, session)}
          />
        </WithSuspects>
        {(details || children || pinned) && (
          <div className={styles.panel} data-testid="mesh-panel">
            {!message && !link && pinned}
            {details || children}
          </div>
        )}
      </div>
    </div>
  );
}

/** A lesson's steps cause and heal its faults, and a challenge allows only some of them. */
function useHandlers(): MeshHandlers {
  const session = useSession();
  const allows = useAllows();
  const isScripted = useLesson(isLessonOpen) && allows === undefined;
  const canHeal = !isScripted && offers(allows, 'link.heal');
  const hasMenus = !isScripted && offers(allows, 'link.cut');
  return useMemo(
    () => ({
      ...meshHandlersOf(session),
      ...(canHeal && { onHeal: (sides) => heal(session, sides) }),
      ...(hasMenus && { SiteMenu }),
    }),
    [session, canHeal, hasMenus],
  );
}

function heal(session: RunSession, sides: readonly (readonly number[])[]): void {
  const { summary } = session.state;
  const faults = summary === null ? [] : cutsBetween(summary.reachability, sides);
  void giveTogether(
    session,
    faults.map((fault) => ({ type: 'link.heal', fault })),
  );
}
