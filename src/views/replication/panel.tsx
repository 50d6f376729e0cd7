import { factsOfNow } from '../../store/nodeFacts.ts';
import { lazyComponent } from '../../ui/lazy.tsx';
import type { Panel } from '../panels/Panel.ts';
import { hasReplicas } from '../runData/hasReplicas.ts';
import { startLagSampling } from '../runData/lagSamples.ts';

const Replication = lazyComponent(() =>
  import('./Replication.tsx').then((part) => part.Replication),
);

export const panel: Panel = {
  name: 'replication',
  tab: 'Replication',
  place: { at: 'centre', key: '3' },
  isTall: true,
  isFor: ({ summary }) => hasReplicas(summary, factsOfNow()),
  render: () => <Replication />,
  startSampling: startLagSampling,
};
