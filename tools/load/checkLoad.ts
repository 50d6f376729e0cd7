/**
 * Plants one cause in a healthy run, and reads the headline five times a second. The headline must
 * name the cause within 5 s and keep its words for the next 3 s. No other cause may ever be listed.
 * At the end, the headline and the figures of load are compared with the servers' own replies.
 */
import { loadCause } from '../../src/analysis/headline/loadCause.ts';
import { SECOND_US } from '../../src/base/timeUnits.ts';
import { translatorFor } from '../../src/i18n/translate.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import { castOf } from '../../src/sentences/headline/Cast.ts';
import { formatHeadline } from '../../src/sentences/headline/headlineWords.ts';
import { RecordedRun } from '../screen/evidence/RecordedRun.ts';
import { evidenceOf, wrongStatement } from '../screen/headline/judgeStatement.ts';
import { readHeadline } from '../screen/headline/readHeadline.ts';
import { judgeLoad } from '../screen/judgeLoad.ts';
import { seconds } from '../screen/Judgement.ts';
import { drawLoadRun, type Planted } from './drawLoadRun.ts';

export interface LoadResult {
  readonly seed: number;
  readonly planted: Planted;
  readonly findings: readonly (readonly [
    kind: 'missed' | 'false' | 'unsteady' | 'figure',
    text: string,
  ])[];
}

const STARTUP_US = 15 * SECOND_US;
const NAMED_US = 5 * SECOND_US;
const END_US = 8 * SECOND_US;
const STEP_US = SECOND_US / 5;

export function checkLoad(
  seed: number,
  server?: ServerName,
  log?: (line: string) => void,
): LoadResult {
  const { planted, setup, calm, calmUs, inputs } = drawLoadRun(seed, server);
  log?.(
    `${planted} on ${setup.processes.map(({ name }) => name).join()}: ${JSON.stringify(inputs)}`,
  );
  const run = new RecordedRun(setup).runTo(STARTUP_US, STARTUP_US);
  run.give({ type: 'workload.set', workload: calm });
  run.runTo(STARTUP_US + calmUs);
  for (const input of inputs) run.give(input);
  const findings = new Map<LoadResult['findings'][number][0], string>();
  let previous = '';
  for (let afterUs = 0; afterUs <= END_US; afterUs += STEP_US) {
    const { headline, summary } = readHeadline(run.runTo(STARTUP_US + calmUs + afterUs));
    const text = formatHeadline(headline, castOf(summary), translatorFor('en'));
    const line = `${seconds(afterUs)}: ${text}`;
    const named = headline.lead?.kind === 'load' ? loadCause(headline.lead.problem) : 'healthy';
    const wrong = summary.load.problems.map(loadCause).find((cause) => cause !== planted);
    if (text !== previous) log?.(line);
    if (wrong !== undefined) findings.set('false', `${wrong} at ${line}`);
    if (afterUs === NAMED_US && named !== planted) findings.set('missed', line);
    if (afterUs > NAMED_US && text !== previous)
      findings.set('unsteady', `${line} (was: ${previous})`);
    previous = text;
  }
  return {
    seed,
    planted,
    findings: [...findings, ...listWrongFigures(run).map((why) => ['figure', why] as const)],
  };
}

function listWrongFigures(run: RecordedRun): readonly string[] {
  const {
    headline: { lead },
    summary,
  } = readHeadline(run);
  return [
    ...judgeLoad(summary.load, run).map(({ claim, why }) => why && `${claim}: ${why}`),
    lead?.kind === 'load' ? wrongStatement(lead, evidenceOf(run, summary)) : null,
  ].filter((why) => why !== null);
}
