import { isLasting } from '../../analysis/story/findings.ts';
import { later } from '../../ui/later.tsx';
import type { Panel } from '../Panel.ts';

const Proof = later(() => import('./Proof.tsx').then((part) => part.Proof));

export const panel: Panel = {
  name: 'proof',
  tab: 'Diagnosis',
  place: { at: 'cover' },
  isFor: ({ diagnosis }) => isLasting(diagnosis),
  hasControls: true,
  render: () => <Proof />,
};
