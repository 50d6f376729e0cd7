import { SquareTerminal } from 'lucide-react';
import { useEffect, useState, type CSSProperties } from 'react';
import type { ActionChallenge } from '../../../model/formats/lessons/Challenge.ts';
import { useT } from '../../views/shared/language/useT.ts';
import { isSentinel } from '../../../model/protocol/deployment.ts';
import { isTestShown, useShownTest } from '../../store/challenge/shownTest.ts';
import { setConsoleNode } from '../../store/console/consoleLog.ts';
import { showConsole } from '../../store/console/openConsole.ts';
import { showSheetTab, useLayout } from '../../store/layout.ts';
import type { RunState } from '../../store/run.ts';
import { onNodeClick, selectionStore } from '../../store/selection.ts';
import { Button } from '../../ui/Button.tsx';
import { TabPanes } from '../../ui/TabPanes.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { RunPicture } from '../../views/picture/cards/Picture.tsx';
import { AllowedCommands } from '../../views/learn/challenge/AllowedCommands.tsx';
import { TestCaption } from '../../views/learn/challenge/TestCaption.tsx';
import { ConsoleView } from '../../views/workbench/console/ConsoleView.tsx';
import { NodeSelect } from '../../views/shared/controls/NodeSelect.tsx';
import { FaultPalette } from '../../views/picture/faults/FaultPalette.tsx';
import { ConfigTab } from '../../views/sidePanel/inspector/ConfigTab.tsx';
import { RowsTab } from '../../views/sidePanel/inspector/RowsTab.tsx';
import { TextTab } from '../../views/sidePanel/inspector/TextTab.tsx';
import styles from './ActionArea.module.css';
import { Boundary } from '../notices/Boundary.tsx';
import { useRun, useSession, useWorkspace } from '../../store/session/context.ts';

const NODE_TABS = ['log', 'info', 'config'] as const;
type NodeTab = (typeof NODE_TABS)[number];

/**
 * The main area of *Break it* and *Fix it*. The picture fills it, unless the learner works in
 * redis-cli, as they always do in *Fix it*. A test is played in the large picture.
 */
export function ActionArea({ challenge }: { readonly challenge: ActionChallenge }) {
  const isTest = useShownTest(isTestShown);
  const isAskedFor = useLayout(({ sheetTab }) => sheetTab === 'console');
  const hasTerminal = !isTest && (challenge.level === 'fix' || isAskedFor);
  const rows = useRun(cardRowsOf);
  return (
    <>
      <div className={styles.tools}>
        {isTest ? (
          <TestCaption challenge={challenge} />
        ) : (
          <Tools challenge={challenge} hasTerminal={hasTerminal} />
        )}
      </div>
      <div
        className={hasTerminal ? styles.cards : styles.picture}
        style={{ '--rows': rows } as CSSProperties}
      >
        <Boundary>
          <RunPicture />
        </Boundary>
      </div>
      {hasTerminal && <NodeTools />}
    </>
  );
}

/** The number of cards in the tallest column of the picture. */
function cardRowsOf({ summary }: RunState): number {
  const sentinels = summary?.nodes.filter(isSentinel).length ?? 0;
  return Math.max(1, sentinels, ...(summary?.shards ?? []).map(({ nodes }) => nodes.length));
}

interface ToolsProps {
  readonly challenge: ActionChallenge;
  readonly hasTerminal: boolean;
}

function Tools({ challenge, hasTerminal }: ToolsProps) {
  const session = useSession();
  const t = useT();
  const isDrawing = useLayout((layout) => layout.isDrawingPartition);
  const isNarrow = useIsNarrow();
  if (isDrawing && !isNarrow) return <p>{t('stage.drawHint')}</p>;
  return (
    <>
      <FaultPalette />
      {!isNarrow && <AllowedCommands challenge={challenge} />}
      {challenge.level === 'break' && (
        <Button
          look="quiet"
          className={styles.end}
          aria-pressed={hasTerminal}
          onClick={
            hasTerminal ? () => showSheetTab(session, 'overview') : () => showConsole(session)
          }
        >
          <SquareTerminal size="1.15em" aria-hidden />
          redis-cli
        </Button>
      )}
    </>
  );
}

/** redis-cli beside a node's log, INFO and configuration. On a phone, all four are tabs. */
function NodeTools() {
  const t = useT();
  const isNarrow = useIsNarrow();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const [node, setNode] = useSelectedNode();
  const [tab, setTab] = useState<NodeTab | 'console'>('console');
  const terminal = (
    <Boundary>
      <ConsoleView />
    </Boundary>
  );
  const panes = NODE_TABS.map((name) => ({
    name,
    label: t(`inspector.tab_${name}`),
    // Larger text moves the end of the log, so the pane starts again when a presentation does.
    render: () => <Boundary key={String(isPresenting)}>{renderTab(name, node)}</Boundary>,
  }));
  const first = { name: 'console', label: 'redis-cli', render: () => terminal } as const;
  const shown = !isNarrow && tab === 'console' ? 'log' : tab;
  return (
    <div className={styles.panes}>
      {!isNarrow && terminal}
      <section aria-label={t('app.inspector')}>
        <TabPanes<NodeTab | 'console'>
          label={t('app.inspector')}
          value={shown}
          onChange={setTab}
          panes={isNarrow ? [{ ...first, hasControls: true }, ...panes] : panes}
          extra={
            shown !== 'console' && (
              <NodeSelect label={t('challenge.logNode')} {...{ cards, node }} onChoose={setNode} />
            )
          }
        />
      </section>
    </div>
  );
}

function renderTab(name: NodeTab, node: number) {
  if (name === 'log') return <RowsTab key={node} node={node} topic="log" />;
  if (name === 'info') return <TextTab node={node} topic="info" title="INFO" />;
  return <ConfigTab key={node} node={node} />;
}

/** Returns the node whose log is shown. Selecting a card selects its log and connects redis-cli. */
function useSelectedNode(): readonly [number, (node: number) => void] {
  const session = useSession();
  const workspace = useWorkspace();
  const [node, setNode] = useState(selectionStore.get(session).node ?? 0);
  useEffect(() => {
    const follow = (selected: number | null): void => {
      if (selected === null) return;
      setNode(selected);
      setConsoleNode(session, selected);
    };
    const stops = [
      selectionStore.subscribe(
        session,
        (now, before) => now.node !== before.node && follow(now.node),
      ),
      onNodeClick(workspace, () => {
        follow(selectionStore.get(session).node);
        // With the focus on the card, the letters of a command would be the shortcuts of faults.
        if (matchMedia('(hover: hover)').matches) document.getElementById('console-input')?.focus();
      }),
    ];
    return () => stops.forEach((stop) => stop());
  }, [session, workspace]);
  return [node, setNode];
}
