import { SECOND_US } from '../../../src/base/timeUnits.ts';
import { NodeDirectory } from '../../../src/formats/faults/NodeDirectory.ts';
import { readScript } from '../../../src/formats/faults/readFaults.ts';
import { setupOf } from '../../../src/formats/lessons/setupOf.ts';
import { ERROR_RUNS } from '../../../src/guide/errorRuns.table.ts';
import { localRun } from './localRun.ts';

export interface ErrorLink {
  readonly payload: string;
  /** The link's options, which open the panel that has the message. */
  readonly options: Readonly<Record<string, string>>;
}

/** Simulates each run of the page of errors, and returns its link by its name. */
export async function playErrorRuns(): Promise<ReadonlyMap<string, ErrorLink>> {
  const link = localRun();
  const links = new Map<string, ErrorLink>();
  for (const [name, { world, script, atS, logOf }] of Object.entries(ERROR_RUNS)) {
    const setup = setupOf({ name, world });
    const inputs = readScript(script, new NodeDirectory(setup));
    await link.ask('run.open', { setup, inputs, atUs: Math.round(atS * SECOND_US) });
    const options = logOf === undefined ? { console: '' } : { log: logOf };
    links.set(name, { payload: await link.ask('run.link', null), options });
  }
  return links;
}
