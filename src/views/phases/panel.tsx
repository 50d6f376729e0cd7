import { lazyComponent } from '../../ui/lazy.tsx';
import type { Panel } from '../panels/Panel.ts';

const PhasesView = lazyComponent(() => import('./PhasesView.tsx').then((part) => part.PhasesView));

export const panel: Panel = {
  name: 'phases',
  tab: 'Failover',
  place: {
    at: 'bottom',
    dock: 'lanes',
    size: {
      defaultSize: 344,
      minSize: 220,
      collapsible: true,
      groupResizeBehavior: 'preserve-pixel-size',
    },
    resize: (t) => t('app.resizePhases'),
  },
  render: () => <PhasesView />,
};
