import { isClusterRun } from '../../../store/run.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Panel } from '../../shared/panels/Panel.ts';

const Beliefs = lazyComponent(() => import('./Beliefs.tsx').then((part) => part.Beliefs));

export const panel: Panel = {
  name: 'beliefs',
  tab: 'Failure detection',
  place: { at: 'centre', key: '4' },
  isTall: true,
  isFor: isClusterRun,
  render: () => <Beliefs />,
  wants: { beliefs: true },
};
