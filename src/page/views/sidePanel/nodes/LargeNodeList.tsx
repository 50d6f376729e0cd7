import { useState } from 'react';
import { presentNodes } from '../../../charts/presentNodes.ts';
import { useT } from '../../shared/language/useT.ts';
import { isSentinel } from '../../../../model/protocol/deployment.ts';
import { SENTINELS_MAX } from '../../../../model/protocol/limits.ts';
import { selectNode } from '../../../store/selection.ts';
import { useLargeCluster, useClusterStatus } from '../../shared/largeCluster/largeClusterNow.ts';
import styles from './LargeNodeList.module.css';
import {
  Candidates,
  LastReplaced,
  NeedsAttention,
  Out,
  SelectedShard,
  Sites,
} from './LargeSections.tsx';
import { Found } from './Found.tsx';
import { ClusterLine, Sentinels } from './NodeList.tsx';
import { useSession } from '../../../store/session/context.ts';
import list from './NodeList.module.css';

/** The node list of a large run: a search field, and a few rows of each kind of abnormal node. */
export function LargeNodeList() {
  const session = useSession();
  const t = useT();
  const cluster = useLargeCluster();
  const status = useClusterStatus();
  const [text, setText] = useState('');
  if (cluster === null || status === null) return null;
  const sentinels = presentNodes(cluster.cards)
    .filter(isSentinel)
    .map(({ index }) => index);
  const now = { cluster, status };
  return (
    <div className={list.shards} data-list>
      <ClusterLine />
      <input
        type="search"
        className={styles.search}
        value={text}
        aria-label={t('large.search')}
        placeholder={t(cluster.isCluster ? 'large.searchHint' : 'large.searchHintPlain')}
        spellCheck={false}
        onChange={(event) => setText(event.target.value)}
        onKeyDown={(event) => {
          const { key, currentTarget } = event;
          const first =
            currentTarget.parentElement?.querySelector<HTMLButtonElement>('[data-found] li button');
          // Move the focus from the search field to the first result, so that letter keys work as
          // fault shortcuts again.
          if (key === 'Enter' || key === 'ArrowDown') first?.focus();
          if (key !== 'Enter' || !first) return;
          // The same key press must not also activate the result, which would open the inspector.
          event.preventDefault();
          selectNode(session, Number(first.value));
        }}
      />
      {text.trim() !== '' && <Found cluster={cluster} text={text} />}
      <NeedsAttention {...now} />
      {cluster.by !== 'none' && <Sites {...now} />}
      <Candidates {...now} />
      <LastReplaced {...now} />
      <Out {...now} />
      <SelectedShard {...now} />
      {sentinels.length > 0 && (
        <ul>
          <Sentinels nodes={sentinels.slice(0, SENTINELS_MAX)} />
        </ul>
      )}
    </div>
  );
}
