/** Runs the page's diagnosis and its resilience check on a twin. */
import { diagnose } from '../../analysis/diagnosis/diagnose.ts';
import type { Snapshot, WhatIfRun } from '../../analysis/diagnosis/WhatIfRun.ts';
import { settleFrom } from '../../analysis/resilience/simulateLoss.ts';
import { analyzeSettled, countSingleFailures } from '../../analysis/resilience/singleFailures.ts';
import { finish } from '../../analysis/Sandbox.ts';
import { situationOf } from '../../analysis/headline/Situation.ts';
import { tooLargeToTry } from '../../analysis/tooLargeToTry.ts';
import { must } from '../../base/assert.ts';
import { engineApi } from '../../engine/engineApi.ts';
import type { T } from '../../i18n/translate.ts';
import { nameAt } from '../../protocol/deployment.ts';
import type { Diagnosis } from '../../protocol/Diagnosis.ts';
import type { ResilienceReport } from '../../protocol/ResilienceReport.ts';
import { explainCopy, type Explanation } from '../../sentences/explainWords.ts';
import { describeVerdict } from '../../sentences/safety/resilienceWords.ts';
import type { Finding, TwinResults } from './CheckReport.ts';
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

function count({ setup }: WhatIfRun, opened: Snapshot, t: T): Tested {
  return {
    now: explainCopy(situationOf(opened), null, t),
    report: countSingleFailures(engineApi, setup, opened.world),
  };
}

function simulate(run: WhatIfRun, opened: Snapshot, t: T, onProgress: Progress): Tested {
  const present = finish(settleFrom(opened, run));
  const { at, measure } = present;
  const { unserved, unlinkedReplicas, openSlots } = measure;
  let diagnosis: Diagnosis | null = null;
  if (unserved + unlinkedReplicas.length + openSlots.length > 0) {
    onProgress('Looking for the cause of the current problem');
    finish(diagnose(engineApi, run, at.nowUs, (known) => (diagnosis = known)));
  }
  let report: ResilienceReport | null = null;
  finish(
    analyzeSettled(run, present, (known) => {
      const { risks, toTry, isComplete } = (report = known);
      onProgress(isComplete ? 'Testing fixes' : `Testing failure ${risks.length + 1} of ${toTry}`);
    }),
  );
  return {
    now: explainCopy(situationOf(at), diagnosis, t),
    report: must<ResilienceReport>(report, 'the resilience check reports at least once'),
  };
}
