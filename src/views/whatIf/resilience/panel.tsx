import { showResilienceCheck } from '../../../store/headline/resilienceCheck.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Panel } from '../../shared/panels/Panel.ts';

const Resilience = lazyComponent(() => import('./Resilience.tsx').then((part) => part.Resilience));

export const panel: Panel = {
  name: 'safety',
  tab: 'Resilience check',
  place: { at: 'cover' },
  isFor: ({ resilience }) => resilience !== null,
  hasControls: true,
  render: () => <Resilience />,
  commands: (t) => [
    {
      name: t('safety.ask'),
      run: showResilienceCheck,
    },
  ],
};
