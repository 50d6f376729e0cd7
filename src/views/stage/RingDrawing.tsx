import { StageView } from './StageView.tsx';

/**
 * The ring drawing: the nodes, the cluster bus between them, and each node's opinion of its peers.
 * It fills its parent, which must have a definite size.
 */
export function RingDrawing() {
  return <StageView />;
}
