/** Runs the page's diagnosis and its resilience check on a twin. */
import { analyzeSettled, countSingleFailures } from '../../analysis/resilience/singleFailures.ts';
import { finish } from '../../analysis/Sandbox.ts';
import { must } from '../../base/assert.ts';
import { engineApi } from '../../engine/engineApi.ts';
import type { T } from '../../i18n/translate.ts';
import type { ResilienceReport } from '../../protocol/ResilienceReport.ts';
import type { Explanation } from '../../sentences/explainWords.ts';
import { diagnoseTwin, explainTwin } from './explainTwin.ts';
import type { OpenTwin } from './OpenTwin.ts';

export interface Tested {
  readonly now: Explanation;
  readonly report: ResilienceReport;
}

/**
 * The fixes and remedies that the twin could try are commands for running servers. A deployment
 * that files create gets edits of those files instead.
 */
export function testTwin(
  { twin, run, opened, present }: OpenTwin,
  t: T,
  onProgress: (text: string) => void,
): Tested {
  const explain = explainTwin.bind(null, run, twin.labels, present?.at ?? opened);
  const plain = explain(null, t);
  if (present === null)
    return { now: plain, report: countSingleFailures(engineApi, run.setup, opened.world) };
  const isRunning = twin.labels.length === 0;
  const diagnosis =
    isRunning || plain.causes.length === 0 ? diagnoseTwin(run, present, onProgress) : null;
  let report: ResilienceReport | null = null;
  const onReport = (known: ResilienceReport): void => {
    const { risks, toTry, isComplete } = (report = known);
    onProgress(isComplete ? 'Testing fixes' : `Testing failure ${risks.length + 1} of ${toTry}`);
  };
  finish(analyzeSettled(run, present, onReport, isRunning));
  return {
    now: diagnosis === null ? plain : explain(diagnosis, t),
    report: must<ResilienceReport>(report, 'the resilience check reports at least once'),
  };
}
