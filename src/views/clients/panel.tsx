import { lazyComponent } from '../../ui/lazy.tsx';
import type { Panel } from '../panels/Panel.ts';
import { startClientSampling } from './clientSamples.ts';

const Clients = lazyComponent(() => import('./Clients.tsx').then((part) => part.Clients));

export const panel: Panel = {
  name: 'clients',
  tab: 'Clients',
  place: { at: 'centre', key: '5' },
  isTall: true,
  render: () => <Clients />,
  startSampling: startClientSampling,
};
