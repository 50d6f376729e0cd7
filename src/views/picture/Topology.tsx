import { lazyComponent } from '../../ui/lazy.tsx';
import { BySize } from '../shared/largeCluster/BySize.tsx';
import { StageView } from './ring/StageView.tsx';

const LargeStage = lazyComponent(() =>
  import('./large/LargeStage.tsx').then((part) => part.LargeStage),
);

/** The drawing of the nodes and their links. It fills its parent. */
export function Topology() {
  return <BySize few={<StageView />} cluster={<LargeStage />} />;
}
