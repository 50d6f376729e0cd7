import type { Panel } from '../../shared/panels/Panel.ts';
import { Overview } from './Overview.tsx';

export const panel: Panel = {
  name: 'overview',
  tab: 'Overview',
  place: { at: 'centre', key: '1' },
  render: () => <Overview />,
  keys: (t) => ({
    title: t('large.keys'),
    rows: [
      ['← →', t('large.keyNext')],
      ['Shift →', t('large.keyNeighbour')],
    ],
  }),
  hasControls: true,
};
