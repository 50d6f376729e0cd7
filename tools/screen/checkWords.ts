/**
 * Pauses a random run at several points and checks the page's headline against the actual state.
 */
import type { Statement } from '../../src/analysis/headline/Statement.ts';
import type { RunSummary } from '../../src/protocol/Summary.ts';
import { probeShards, type Probe } from '../availability/probeShards.ts';
import { drawHeadlineRun } from '../simulation/drawHeadlineRun.ts';
import { RecordedRun, SPARSE_CHECKPOINT_US } from './evidence/RecordedRun.ts';
import { evidenceOf, kindOf, wrongStatement } from './headline/judgeStatement.ts';
import { readHeadline, type ShownHeadline } from './headline/readHeadline.ts';
import type { Evidence } from './headline/StatementClaim.ts';
import type { Verdict } from './Judgement.ts';
import { drawMoments } from '../simulation/haltSwarm.ts';
import { withIds } from '../simulation/repairSlots.ts';
import type { Swarm } from '../simulation/drawSwarm.ts';
import { checkDiagnosis, unservedSlots } from './checkDiagnosis.ts';
import { checkPresent, pageHeadline } from './headline/presentChecks.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';

export interface WordsResult {
  readonly seed: number;
  /**
   * The kinds of the statements that were checked (`checked`), and of the diagnoses that could
   * not be checked because they made no testable prediction (`unchecked`).
   */
  readonly checked: readonly string[];
  readonly unchecked: readonly string[];
  readonly wrong: readonly WrongSentence[];
}

export interface WrongSentence {
  readonly atUs: number;
  readonly code: string;
  readonly sentence: string;
  readonly why: string;
}

const HALTS = 11;
/**
 * The ID under which checks of a diagnosis are counted, next to the kinds of statement. Only one
 * diagnosis is checked per run, because each such check replays the run many times.
 */
const DIAGNOSIS = 'diagnosis';
/**
 * A statement counts as wrong only if it is still shown after this time, because state takes time to
 * propagate and the page updates only ten times a second.
 */
const PROPAGATION_US = 500_000;

interface WordsOptions {
  readonly halts?: number;
  /** Whether to also test the diagnosis's advice, which takes most of the time. */
  readonly diagnoses?: boolean;
  readonly server?: ServerName | undefined;
}

export function checkWords(
  seed: number,
  { halts = HALTS, diagnoses = true, server }: WordsOptions = {},
): WordsResult {
  const swarm = drawHeadlineRun(seed, server);
  const result = { seed, checked: [] as string[], unchecked: [] as string[] };
  const wrong: WrongSentence[] = [];
  let isDiagnosed = !diagnoses;
  for (const run of runToEachMoment(swarm, drawMoments(swarm, halts))) {
    const shown = readHeadline(run);
    const note = (code: string, why: Verdict | undefined, sentence = pageHeadline(shown)): void => {
      if (typeof why === 'string') wrong.push({ atUs: run.nowUs, code, sentence, why });
    };
    if (!isDiagnosed && unservedSlots(run) > 0) {
      isDiagnosed = true;
      const why = checkDiagnosis(run);
      (why === undefined ? result.unchecked : result.checked).push(DIAGNOSIS);
      note(DIAGNOSIS, why, 'What helps?');
    }
    note('present', checkPresent(shown));
    for (const statement of statementsOf(shown)) {
      result.checked.push(kindOf(statement));
      note(
        kindOf(statement),
        wrongStatement(statement, busyEvidenceOf(run, shown.summary)) && stillWrong(run, statement),
      );
    }
  }
  return { ...result, wrong };
}

function* runToEachMoment(
  { setup, inputs }: Swarm,
  moments: readonly number[],
): Generator<RecordedRun> {
  const run = new RecordedRun(setup);
  const waiting = [...inputs];
  for (const momentUs of moments) {
    for (const { atUs, input } of waiting.splice(
      0,
      waiting.findLastIndex((one) => one.atUs <= momentUs) + 1,
    ))
      run.runTo(atUs, SPARSE_CHECKPOINT_US).give(withIds(run.world, input));
    yield run.runTo(momentUs, SPARSE_CHECKPOINT_US);
  }
}

function statementsOf({ headline }: ShownHeadline): readonly Statement[] {
  return [headline.lead, headline.support].filter((one) => one !== null);
}

/**
 * Returns evidence that takes write counts from the ledger, and also probes each shard as a client.
 *
 * These workloads overwrite their keys, so the stored keys do not show what became of a write, and
 * `--writes` checks the counts instead. The runs also have slow commands, passwords and open slots,
 * which only a client with a real connection meets.
 */
function busyEvidenceOf(run: RecordedRun, summary: RunSummary): Evidence {
  const evidence = evidenceOf(run, summary);
  let probes: readonly Probe[] | undefined;
  const fails = (shard: number): boolean =>
    (probes ??= probeShards(run.world)).some(
      (one) => one.shard === shard && one.access === 'writes' && one.unserved > 0,
    );
  return {
    ...evidence,
    countWrites: (status, atUs) => ({
      least: atUs === undefined ? summary.ledger[status] : 0,
      most: atUs === undefined ? summary.ledger[status] : Infinity,
    }),
    countUnreplicated: () => summary.ledger.acked,
    isServed: (shard) => evidence.isServed(shard) || !fails(shard),
    isFailing: (shard) => evidence.isFailing(shard) || fails(shard),
  };
}

/** Returns why a false statement is false, if one of its kind is still shown and false shortly afterwards. */
function stillWrong(run: RecordedRun, statement: Statement): Verdict {
  const after = run.later(PROPAGATION_US);
  const shown = readHeadline(after);
  const same = statementsOf(shown).find((one) => kindOf(one) === kindOf(statement));
  return same === undefined ? null : wrongStatement(same, busyEvidenceOf(after, shown.summary));
}
