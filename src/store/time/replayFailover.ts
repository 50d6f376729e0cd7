import { firstWriteAtUs } from '../../analysis/outcome.ts';
import { asItWas } from '../../lessons/beats.ts';
import type { FailoverAnatomy } from '../../protocol/Summary.ts';
import { playFrom } from './slowMotion.ts';

/** Replays a completed failover at real speed. The run then continues from its latest position. */
export async function replayFailover(failover: FailoverAnatomy): Promise<void> {
  const { faultAtUs, wonAtUs } = failover;
  await playFrom(faultAtUs, [asItWas(faultAtUs, Math.max(wonAtUs, firstWriteAtUs(failover)))]);
}
