import { factsOfNow } from '../../../store/nodeFacts.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Panel } from '../../shared/panels/Panel.ts';
import { hasReplicas } from '../../shared/runData/hasReplicas.ts';
import { lagSamplesOf } from '../../shared/runData/lagSamples.ts';

const Replication = lazyComponent(() =>
  import('./Replication.tsx').then((part) => part.Replication),
);

export const panel: Panel = {
  name: 'replication',
  tab: 'Lag',
  place: { at: 'centre', key: '4' },
  isTall: true,
  isFor: ({ summary }, session) => hasReplicas(summary, factsOfNow(session)),
  render: () => <Replication />,
  startSampling: lagSamplesOf,
};
