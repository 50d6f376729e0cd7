import { useEffect, useState, type ReactNode } from 'react';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { selectNode, useSelection } from '../../../store/selection.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { selectedMessageStore, watchSelectedMessage } from '../../picture/mesh/meshSelection.ts';
import { MessageList } from '../../picture/mesh/panel/MessageList.tsx';
import { MessagePanel } from '../../picture/mesh/panel/MessagePanel.tsx';
import { useDetails } from '../../picture/mesh/panel/useDetails.ts';
import { NodeSelect } from '../../shared/controls/NodeSelect.tsx';
import { useT } from '../../shared/language/useT.ts';
import { useRun, useScopedStore, useSession } from '../../../store/session/context.ts';
import styles from './Gossip.module.css';

const PERIOD_US = 2 * SECOND_US;
const MESSAGES_MAX = 20;

/** The selected node's recent messages, in a cluster that is too large for the mesh. */
export function NodeMessages(): ReactNode {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const message = useScopedStore(selectedMessageStore, (state) => state.message);
  const node = useListedNode();
  // Recording the messages replays the run, which would slow down a large one that is playing.
  const pausedUs = useRun(({ transport }) => (transport.playing ? null : transport.nowUs));
  useEffect(() => watchSelectedMessage(session), [session]);
  const hasNode = cards[node] !== undefined;
  const title = hasNode ? t('gossip.messagesOf', { name: nameOf(node) }) : t('gossip.messages');
  const controls = (
    <NodeSelect
      label={t('mesh.node')}
      cards={cards}
      node={hasNode ? node : -1}
      {...(!hasNode && { none: t('gossip.chooseNode') })}
      onChoose={(one) => selectNode(session, one < 0 ? null : one)}
    />
  );
  return (
    <BoardSection title={title} controls={controls} testId="node-messages">
      {message ? (
        <MessagePanel message={message} />
      ) : hasNode && pausedUs !== null ? (
        <Recent node={node} toUs={pausedUs} />
      ) : (
        <p className={styles.note}>{t(hasNode ? 'gossip.pauseFirst' : 'gossip.noMesh')}</p>
      )}
    </BoardSection>
  );
}

/** Selecting a message deselects the node, whose list must return when that message is closed. */
function useListedNode(): number {
  const selected = useSelection((selection) => selection.node);
  const [latest, setLatest] = useState(-1);
  if (selected !== null && selected !== latest) setLatest(selected);
  return selected ?? latest;
}

function Recent({ node, toUs }: { readonly node: number; readonly toUs: number }): ReactNode {
  const t = useT();
  const fromUs = Math.max(0, toUs - PERIOD_US);
  const gossip = { use: 'details', routineOf: [node] } as const;
  const capture = useDetails({ fromUs, toUs, nodes: [node], gossip });
  if (capture === null) return <p className={styles.note}>{t('messages.simulating')}</p>;
  const latest = capture.messages.toReversed();
  const news = latest.filter((one) => one.news.length > 0);
  const shown = [...news, ...latest.filter((one) => one.news.length === 0)].slice(0, MESSAGES_MAX);
  const params = { at: formatClock(fromUs) };
  return (
    <>
      <p className={styles.note}>
        {t(shown.length > 0 ? 'gossip.recent' : 'gossip.noMessages', params)}
      </p>
      <div className={styles.messages}>
        <MessageList messages={shown} />
      </div>
    </>
  );
}
