import { lazyComponent } from '../../ui/lazy.tsx';
import { BySize } from '../BySize.tsx';
import { StageView } from './StageView.tsx';

const CrowdStage = lazyComponent(() =>
  import('./crowd/CrowdStage.tsx').then((part) => part.CrowdStage),
);

/** The drawing of the nodes and their links. It fills its parent. */
export function Topology() {
  return <BySize few={<StageView />} crowd={<CrowdStage />} />;
}
