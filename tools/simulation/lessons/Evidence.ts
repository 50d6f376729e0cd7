/** The evidence against which a caption is checked. */
import type { Moment } from '../../../src/model/protocol/moments/Moment.ts';
import type { RunSummary } from '../../../src/model/protocol/Summary.ts';
import type { Deployment } from '../../screen/evidence/Deployment.ts';
import type { RecordedRun } from '../../screen/evidence/RecordedRun.ts';

export interface Evidence {
  readonly run: RecordedRun;
  /** The deployment at the step. */
  readonly now: Deployment;
  readonly moment: Moment;
  readonly summary: RunSummary;
}

/** A pasted deployment's nodes are shown with their labels. */
export function nodeNamed(now: Deployment, name: unknown): number {
  const labelled = now.setup.processes.findIndex(({ label }) => label === name);
  return labelled >= 0 ? labelled : now.nodeNamed(name);
}
