/** Runs the page's diagnosis and its resilience check on a twin. */
import type { Snapshot, WhatIfRun } from '../../analysis/diagnosis/WhatIfRun.ts';
import { settleFrom } from '../../analysis/resilience/simulateLoss.ts';
import { analyzeSettled, countSingleFailures } from '../../analysis/resilience/singleFailures.ts';
import { finish } from '../../analysis/Sandbox.ts';
import { tooLargeToTry } from '../../analysis/tooLargeToTry.ts';
import { must } from '../../base/assert.ts';
import { engineApi } from '../../engine/engineApi.ts';
import type { T } from '../../i18n/translate.ts';
import { nameAt } from '../../protocol/deployment.ts';
import type { ResilienceReport } from '../../protocol/ResilienceReport.ts';
import type { Explanation } from '../../sentences/explainWords.ts';
import { describeVerdict } from '../../sentences/safety/resilienceWords.ts';
import type { Finding, TwinResults } from './CheckReport.ts';
import { diagnoseTwin, explainTwin } from './explainTwin.ts';
import { failuresOf, resilienceFindings } from './resilienceFindings.ts';

type Progress = (text: string) => void;

/** @param opened the twin at the time at which it has reached the state in the sources */
export function testTwin(
  run: WhatIfRun,
  opened: Snapshot,
  t: T,
  onProgress: Progress,
): TwinResults {
  const nameOf = (node: number): string => nameAt(run.setup.processes, node);
  const { now, report } =
    tooLargeToTry(run.setup.processes.length) === null
      ? simulate(run, opened, t, onProgress)
      : count(run, opened, t);
  const isExplained = report.isServed || now.causes.some(({ severity }) => severity === 'error');
  const failing: Finding = { severity: 'error', title: now.state, detail: '', fix: '' };
  return {
    findings: [
      ...(isExplained ? [] : [failing]),
      ...now.causes,
      ...resilienceFindings(report, nameOf, t),
    ],
    remedies: now.remedies,
    failures: failuresOf(report, nameOf, t),
    verdict: describeVerdict(report, nameOf, t),
  };
}

interface Tested {
  readonly now: Explanation;
  readonly report: ResilienceReport;
}

function count(run: WhatIfRun, opened: Snapshot, t: T): Tested {
  return {
    now: explainTwin(run, opened, null, t),
    report: countSingleFailures(engineApi, run.setup, opened.world),
  };
}

function simulate(run: WhatIfRun, opened: Snapshot, t: T, onProgress: Progress): Tested {
  const present = finish(settleFrom(opened, run));
  const diagnosis = diagnoseTwin(run, present, onProgress);
  let report: ResilienceReport | null = null;
  finish(
    analyzeSettled(run, present, (known) => {
      const { risks, toTry, isComplete } = (report = known);
      onProgress(isComplete ? 'Testing fixes' : `Testing failure ${risks.length + 1} of ${toTry}`);
    }),
  );
  return {
    now: explainTwin(run, present.at, diagnosis, t),
    report: must<ResilienceReport>(report, 'the resilience check reports at least once'),
  };
}
