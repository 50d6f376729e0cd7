import { factsOfNow } from '../../store/nodeFacts.ts';
import { lazyComponent } from '../../ui/lazy.tsx';
import type { Panel } from '../panels/Panel.ts';
import { startLagSampling } from '../runData/lagSamples.ts';

const Replication = lazyComponent(() =>
  import('./Replication.tsx').then((part) => part.Replication),
);

export const panel: Panel = {
  name: 'replication',
  tab: 'Replication',
  place: { at: 'centre', key: '3' },
  isTall: true,
  // The shards keep their initial members, so the tab stays when the last replica is promoted.
  isFor: ({ summary }) =>
    (summary?.shards.some(({ nodes }) => nodes.length > 1) ?? false) ||
    factsOfNow().some(({ isMaster, isSentinel }) => !isMaster && !isSentinel),
  render: () => <Replication />,
  startSampling: startLagSampling,
};
