/** Checks that an outage belongs to the instances of the clients that it names. */
import type { Outage, OutageReason } from '../../src/model/protocol/Availability.ts';
import { instanceCount } from '../../src/simulator/engine/clients/instances.ts';
import type { RecordedRun } from '../screen/evidence/RecordedRun.ts';
import { seconds, unless, type Verdict } from '../screen/Judgement.ts';

/** These reasons also stop the clients that are connected. */
const TOTAL: ReadonlySet<OutageReason> = new Set(['unreachable', 'tooFewReplicas']);
/** A reply may still be on its way when a phase begins. */
const MARGIN_US = 500_000;

/** No client of an outage may get an acknowledgement from a node that the outage blames. */
export function wrongClients(run: RecordedRun, outage: Outage): Verdict {
  const { shard, phases, toUs, instances } = outage;
  if (instanceCount(run.world) === 1) return null;
  const served = run.acknowledged.find((write) => {
    if (write.shard !== shard || instances?.includes(write.instance) === false) return false;
    const at = phases.findLastIndex(({ fromUs }) => fromUs <= write.atUs);
    const phase = phases[at];
    if (phase === undefined || !TOTAL.has(phase.reason) || phase.node !== write.node) return false;
    return write.atUs > phase.fromUs + MARGIN_US && write.atUs < (phases[at + 1]?.fromUs ?? toUs);
  });
  return unless(
    served === undefined,
    `client ${(served?.instance ?? 0) + 1} got an acknowledgement at ${seconds(served?.atUs ?? 0)}`,
  );
}
