import { isLasting } from '../../analysis/story/findings.ts';
import { lazyComponent } from '../../ui/lazy.tsx';
import type { Panel } from '../Panel.ts';

const DiagnosisView = lazyComponent(() =>
  import('./DiagnosisView.tsx').then((part) => part.DiagnosisView),
);

export const panel: Panel = {
  name: 'proof',
  tab: 'Diagnosis',
  place: { at: 'cover' },
  isFor: ({ diagnosis }) => isLasting(diagnosis),
  hasControls: true,
  render: () => <DiagnosisView />,
};
