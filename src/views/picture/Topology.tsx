import { lazyComponent } from '../../ui/lazy.tsx';
import { BySize } from '../shared/largeCluster/BySize.tsx';
import { RingView } from './ring/RingView.tsx';

const LargePicture = lazyComponent(() =>
  import('./large/LargePicture.tsx').then((part) => part.LargePicture),
);

/** The drawing of the nodes and their links. It fills its parent. */
export function Topology() {
  return <BySize few={<RingView />} cluster={<LargePicture />} />;
}
