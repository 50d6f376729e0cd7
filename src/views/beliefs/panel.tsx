import { later } from '../../ui/later.tsx';
import type { Panel } from '../Panel.ts';

const Beliefs = later(() => import('./Beliefs.tsx').then((part) => part.Beliefs));

export const panel: Panel = {
  name: 'beliefs',
  tab: 'Failure detection',
  place: { at: 'centre', key: '4' },
  render: () => <Beliefs />,
  wants: { beliefs: true },
};
