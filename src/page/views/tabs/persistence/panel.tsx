import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Panel } from '../../shared/panels/Panel.ts';

const Persistence = lazyComponent(() =>
  import('./Persistence.tsx').then((part) => part.Persistence),
);

export const panel: Panel = {
  name: 'disk',
  tab: 'Persistence',
  place: { at: 'centre', key: '8', isInMenu: true },
  isTall: true,
  render: () => <Persistence />,
};
