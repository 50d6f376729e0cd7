import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Panel } from '../../shared/panels/Panel.ts';

const Disk = lazyComponent(() => import('./Disk.tsx').then((part) => part.Disk));

export const panel: Panel = {
  name: 'disk',
  tab: 'Persistence',
  place: { at: 'centre', key: '8' },
  isTall: true,
  render: () => <Disk />,
};
