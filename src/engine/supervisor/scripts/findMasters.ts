/** The start-up script that asks the Sentinels for the master. Rule SU9 in supervisor/SPEC.md. */
import { isFine } from '../../operator/Program.ts';
import {
  ask,
  isAt,
  masterAccordingTo,
  sleep,
  type Address,
  type Member,
  type Script,
} from './Script.ts';

export interface FindMastersJob {
  readonly self: Member;
  readonly sentinels: readonly Address[];
  /** The Sentinels' names for the masters that the process needs. A server needs one. */
  readonly names: readonly string[];
  /** Whether a server that the Sentinels still name as the master has them replace it first. */
  readonly forcesFailover: boolean;
}

/** The time that the script gives a failover that it has requested. */
const FAILOVER_WAIT_MS = 10_000;

/**
 * @returns `host port` for each name that a Sentinel knows, or an empty string where the process
 *   itself is the master
 */
export function* findMasters(job: FindMastersJob): Script<Readonly<Record<string, string>>> {
  const found: Record<string, string> = {};
  for (const name of job.names) {
    const master = yield* findMaster(job, name);
    if (master !== null)
      found[name] = isAt(job.self, master) ? '' : `${master.host} ${master.port}`;
  }
  return found;
}

function* findMaster(job: FindMastersJob, name: string): Script<Address | null> {
  for (const sentinel of job.sentinels) {
    const master = yield* masterAccordingTo(sentinel, name);
    if (master === null) continue;
    if (!job.forcesFailover || !isAt(job.self, master)) return master;
    if (!isFine(yield* ask(sentinel, 'SENTINEL', 'FAILOVER', name))) return master;
    yield* sleep(FAILOVER_WAIT_MS);
    return (yield* masterAccordingTo(sentinel, name)) ?? master;
  }
  return null;
}
