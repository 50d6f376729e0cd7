import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Panel } from '../../shared/panels/Panel.ts';
import { hasClientData } from './hasClientData.ts';
import { clientSeriesOf } from './clientSamples.ts';

const Clients = lazyComponent(() => import('./Clients.tsx').then((part) => part.Clients));

export const panel: Panel = {
  name: 'clients',
  tab: 'Clients',
  place: { at: 'centre', key: '5', isInMenu: true },
  isTall: true,
  // A live run keeps the tab, because it explains why real clients are not charted.
  isFor: (run) => run.isLive || hasClientData(run),
  render: () => <Clients />,
  startSampling: clientSeriesOf,
};
