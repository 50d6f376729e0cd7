import type { ReactNode } from 'react';
import { useT, type T } from '../../shared/language/useT.ts';
import { isSentinel } from '../../../../model/protocol/deployment.ts';
import {
  INSPECTOR_TABS,
  showInspectorTab,
  useLayout,
  type InspectorTab,
} from '../../../store/layout.ts';
import { isClusterRun } from '../../../store/run.ts';
import { useSelection } from '../../../store/selection.ts';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { TabPanes } from '../../../ui/TabPanes.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import { ConfigTab } from './ConfigTab.tsx';
import { InspectorHead } from './InspectorHead.tsx';
import styles from './InspectorView.module.css';
import { KeysTab } from './KeysTab.tsx';
import { LargeColumn } from './lazyColumn.ts';
import { OverviewTab } from './OverviewTab.tsx';
import { RowsTab } from './RowsTab.tsx';
import { SentinelBeliefs } from './SentinelBeliefs.tsx';
import { StreamsTab } from './streams/StreamsTab.tsx';
import { TextTab } from './TextTab.tsx';
import { useRun } from '../../../store/session/context.ts';

/**
 * Shows the selected node's state and its view of other nodes. Where Redis has a command for the
 * data, its real output is shown.
 */
export function InspectorView() {
  const t = useT();
  const tab = useLayout((layout) => layout.inspectorTab);
  const node = useSelection((selection) => selection.node);
  const isCluster = useRun(isClusterRun);
  const isWatcher = useRun((run) => isSentinel(run.summary?.nodes[node ?? -1]));
  const groupSize = useSelection((selection) => selection.group.length);
  const exists = useRun((run) => node !== null && run.summary?.nodes[node] !== undefined);
  const isLarge = useIsLargeCluster();
  if (node === null || !exists)
    return isLarge ? <LargeColumn /> : <EmptyState>{t('inspector.empty')}</EmptyState>;
  const tabs = INSPECTOR_TABS.filter((name) => {
    // There is no space for more tabs, so the Streams tab is opened from the overview tab,
    // and takes the place of Keys.
    if (name === 'streams') return tab === name && !isWatcher;
    if (name === 'keys') return tab !== 'streams' && !isWatcher;
    if (name === 'beliefs') return isCluster || isWatcher;
    // A Sentinel has no Replication tab.
    return !isWatcher || name !== 'replication';
  });
  return (
    <section className={styles.inspector} aria-label={t('app.inspector')}>
      <InspectorHead node={node} groupSize={groupSize} />
      <div className={styles.tabs}>
        <TabPanes
          label={t('app.inspector')}
          size="small"
          value={tabs.includes(tab) ? tab : 'overview'}
          onChange={showInspectorTab}
          panes={tabs.map((name) => ({
            name,
            label: t(`inspector.tab_${name === 'beliefs' && isWatcher ? 'monitoring' : name}`),
            render: () => renderTab(t, name, node, isWatcher),
          }))}
        />
      </div>
    </section>
  );
}

function renderTab(t: T, name: InspectorTab, node: number, isWatcher: boolean): ReactNode {
  switch (name) {
    case 'overview':
      return <OverviewTab node={node} />;
    case 'beliefs':
      if (isWatcher) return <SentinelBeliefs node={node} />;
      return <TextTab node={node} topic="clusterNodes" title={t('inspector.clusterNodes')} />;
    case 'keys':
      return <KeysTab node={node} />;
    case 'streams':
      return <StreamsTab node={node} />;
    case 'info':
      return <TextTab node={node} topic="info" title="INFO" />;
    case 'config':
      return <ConfigTab key={node} node={node} />;
    default:
      return <RowsTab node={node} topic={name} />;
  }
}
