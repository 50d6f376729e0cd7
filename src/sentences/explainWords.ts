/**
 * Puts a deployment's state, its causes and the tested remedies into words, for output outside the
 * page. The sentences are those of the page's headline and Diagnosis view.
 */
import { formatDuration } from '../charts/time/formatTime.ts';
import {
  hasOnlyLossyRemedies,
  isLasting,
  needsRemedy,
  recommendedRemedy,
} from '../analysis/headline/findings.ts';
import { downtimeOf, isClusterDown } from '../analysis/headline/downtime.ts';
import { reasonStatement } from '../analysis/headline/explainOutage.ts';
import { exposedMasters } from '../analysis/headline/exposedMasters.ts';
import type { HeadlineFacts } from '../analysis/headline/HeadlineFacts.ts';
import { isMasterUp, isUp } from '../analysis/headline/headlineNodes.ts';
import { otherStatements } from '../analysis/headline/otherStatements.ts';
import { waitStatement } from '../analysis/headline/pendingFailover.ts';
import { clusterWideProblem } from '../analysis/headline/problems.ts';
import { restartNotes, type RestartNote } from '../analysis/headline/restartNotes.ts';
import type { RolloutReport } from '../analysis/headline/rolloutReport.ts';
import type { Statement } from '../analysis/headline/Statement.ts';
import type { Situation } from '../analysis/headline/Situation.ts';
import { chooseHeadline, type Headline } from '../analysis/headline/headline.ts';
import { faultKindIn } from '../analysis/headline/faultKindIn.ts';
import type { T } from '../i18n/translate.ts';
import type { Diagnosis } from '../protocol/Diagnosis.ts';
import type { ActiveCause, RunSummary } from '../protocol/Summary.ts';
import { adviceFor, preventionFor } from './diagnosis/causeAdvice.ts';
import {
  describeCommands,
  describeDiagnosis,
  describeFactor,
  describeRemedy,
} from './diagnosis/diagnosisWords.ts';
import { describeOutcome } from './diagnosis/effectWords.ts';
import { factsOfCause } from './diagnosis/factsOfCause.ts';
import { obstacleOf } from './headline/failoverWords.ts';
import { describeRestart } from './headline/activityWords.ts';
import { castOf, type Cast } from './headline/Cast.ts';
import { formatNames } from './headline/formatNames.ts';
import { joinSentences } from './joinSentences.ts';
import { formatStatement } from './headline/statementWords.ts';
import { describeVersionFix, describeVersionWarning } from './headline/versionWords.ts';
import {
  describeExposed,
  describeHazard,
  describeLag,
  factsOfExposed,
  formatCause,
} from './headline/warningWords.ts';

export interface Explanation {
  /** The headline, followed by everything else that the page shows about the present state. */
  readonly state: string;
  /** What is wrong now. The list is empty for a healthy deployment. */
  readonly causes: readonly ExplainedCause[];
  /** The remedies that helped in a what-if simulation, best first. */
  readonly remedies: readonly ExplainedRemedy[];
  /** Other results of the search, and the numbers of lost and at-risk writes. */
  readonly notes: readonly string[];
}

export interface ExplainedCause {
  /** Names the kind of problem, and does not depend on the wording. */
  readonly code: string;
  /** `error` if clients are affected now or the problem needs an operator, otherwise `warning`. */
  readonly severity: 'error' | 'warning';
  readonly title: string;
  /** `detail` and `fix` are empty if there is nothing to add. */
  readonly detail: string;
  readonly fix: string;
}

export interface ExplainedRemedy {
  readonly title: string;
  readonly commands: readonly string[];
  /** When service recovers, and what happens to acknowledged writes. */
  readonly cost: string;
  readonly lostWrites: number;
  readonly keepsData: boolean;
  /** True for at most one remedy, and never for one that loses data. */
  readonly isRecommended: boolean;
}

/**
 * @param situation from `situationOf(sandbox)`
 * @param diagnosis the finished diagnosis of the same moment, or null if none was made
 */
export function explainWords(situation: Situation, diagnosis: Diagnosis | null, t: T): Explanation {
  return explain(situation, diagnosis, t, (statement) => statement);
}

/**
 * Explains a simulated copy of a real deployment. The copy does not know how long an outage has
 * lasted, and its resilience check reports the masters that cannot fail over.
 */
export function explainCopy(situation: Situation, diagnosis: Diagnosis | null, t: T): Explanation {
  const summary = { ...situation.summary, exposed: [] };
  return explain({ ...situation, summary }, diagnosis, t, (statement) =>
    statement.kind === 'outage' ? { ...statement, lengthUs: null } : statement,
  );
}

/** @param adjust changes a statement before it is put into words */
function explain(
  situation: Situation,
  diagnosis: Diagnosis | null,
  t: T,
  adjust: (statement: Statement) => Statement,
): Explanation {
  const { summary } = situation;
  const facts = factsOf(situation);
  const headline = chooseHeadline(facts);
  const cast = castOf(summary);
  // A failed master explains its uncovered slots, and the advice to assign them would be harmful.
  const isWaiting = summary.failovers.some(({ waitingFor }) => waitingFor !== null);
  const known = [
    ...explainFailover(facts, headline, cast, t),
    ...summary.causes
      .filter(({ id }) => !isWaiting || id !== 'slotsUncovered')
      .map((cause) => explainCause(cause, headline, cast, t)),
  ];
  const hasError = known.some(({ severity }) => severity === 'error');
  const statements = [headline.lead, headline.support, ...otherStatements(facts, headline)];
  const say = (one: Statement): string =>
    one.kind === 'cause' ? formatCause(one.cause, cast.nameOf, t) : formatStatement(one, cast, t);
  return {
    state: joinSentences(statements.map((one) => (one ? say(adjust(one)) : ''))),
    causes: [
      ...(hasError ? [] : explainDowntime(facts, cast, t)),
      ...known,
      ...explainWarnings(facts, headline, cast, t),
      ...explainDiagnosis(diagnosis, cast, t),
    ],
    remedies: diagnosis === null ? [] : explainRemedies(diagnosis, cast, t),
    notes: notesOn(summary, diagnosis, t),
  };
}

function factsOf(situation: Situation): HeadlineFacts {
  const { summary } = situation;
  return {
    ...situation,
    ...faultKindIn([], summary),
    // The page introduces a run that has had no fault. Here it gets the sentence for its state.
    wasBroken: true,
    isCluster: summary.slots !== undefined,
    isScripted: false,
    selected: null,
    formation: null,
  };
}

function explainDowntime(facts: HeadlineFacts, cast: Cast, t: T): readonly ExplainedCause[] {
  const downtime = downtimeOf(facts.summary);
  if (downtime === null) return [];
  const { kind, reason, access } = downtime;
  const isStarting = kind === 'starting';
  const statement: Statement =
    isStarting && reason !== 'noOwner' ? { kind, access } : reasonStatement(facts, downtime);
  const title = formatStatement(statement, cast, t);
  return [
    { code: 'downtime', severity: isStarting ? 'warning' : 'error', title, detail: '', fix: '' },
  ];
}

/** The states of a restart that do not pass by themselves, with their codes. */
const RESTART_CODES: Partial<Record<RestartNote['state'], string>> = {
  gaveUp: 'startLimit',
  looping: 'crashLoop',
  empty: 'restartedEmpty',
  stray: 'restartedEmpty',
  ended: 'terminated',
};

/** Lists every unsafe state. */
function explainWarnings(
  facts: HeadlineFacts,
  headline: Headline,
  cast: Cast,
  t: T,
): readonly ExplainedCause[] {
  const { hazards, rollout } = headline;
  const { ledger, lagging } = facts.summary;
  const { lost, atRisk } = ledger;
  const { nameOf } = cast;
  const warning = (code: string, title: string, fix: string): ExplainedCause => ({
    code,
    severity: 'warning',
    title,
    detail: '',
    fix,
  });
  return [
    ...hazards.map((hazard) => {
      const names = { master: nameOf(hazard.master), successor: nameOf(hazard.successor) };
      return warning(
        hazard.id,
        describeHazard(hazard, cast, t),
        t(`headline.fix_${hazard.id}`, names),
      );
    }),
    ...headline.versionWarnings.map((one) =>
      warning(one.id, describeVersionWarning(one, cast, t), describeVersionFix(one, cast, t)),
    ),
    ...exposedMasters(facts.summary).map((one) =>
      warning(
        one.id,
        describeExposed(one, cast, t),
        preventionFor(t, one.id, factsOfExposed(one, nameOf)),
      ),
    ),
    ...restartNotes(facts).flatMap((note) => {
      // An empty master is no problem if it never had data.
      const code =
        note.state === 'empty' && lost + atRisk === 0 ? undefined : RESTART_CODES[note.state];
      return code === undefined ? [] : warning(code, describeRestart(note, cast, t), '');
    }),
    ...(rollout?.stalledUs ? [warning('rolloutStalled', describeStall(rollout, cast, t), '')] : []),
    ...(lagging === undefined
      ? []
      : [warning('replicationLag', describeLag(lagging, cast, t), '')]),
  ];
}

function describeStall(rollout: RolloutReport, cast: Cast, t: T): string {
  const kinds = ['rollout', 'rolloutWait'] as const;
  return joinSentences(kinds.map((kind) => formatStatement({ kind, rollout }, cast, t)));
}

function explainFailover(
  facts: HeadlineFacts,
  { failover }: Headline,
  cast: Cast,
  t: T,
): readonly ExplainedCause[] {
  if (failover === null || failover.waitingFor === null) return [];
  // Such a problem explains why a running node is marked as failed, and has its own advice.
  if (clusterWideProblem(facts) !== null && isUp(facts.nodes[failover.master]?.state ?? -1))
    return [];
  const wait = waitStatement(facts, failover);
  const voteless = facts.nodes.flatMap((one, node) =>
    wait.step === 'noMajority' && isMasterUp(one) && one.slots === 0 ? node : [],
  );
  const about = { names: formatNames(voteless, cast.nameOf, t), count: voteless.length };
  const title = joinSentences([
    // Unlike the headline, a finding has no sentence before it that reports the outage.
    wait.step === 'noReplica'
      ? t('headline.noReplica', { master: cast.nameOf(failover.master) })
      : formatStatement(wait, cast, t),
    voteless.length === 0 ? '' : t('headline.noVote', about),
    isClusterDown(facts.summary.availability) ? t('headline.clusterDownShort') : '',
  ]);
  const obstacle = obstacleOf(failover, cast.nameOf);
  const fix = obstacle === null ? '' : adviceFor(t, obstacle.id, obstacle.facts);
  return [{ code: 'failoverWaiting', severity: 'error', title, detail: '', fix }];
}

/** These problems leave every key available. */
const WARNINGS: ReadonlySet<ActiveCause['stops']> = new Set([
  'sync',
  'link',
  'busLink',
  'handover',
]);

function explainCause(
  cause: ActiveCause,
  { versionWarnings }: Headline,
  { nameOf }: Cast,
  t: T,
): ExplainedCause {
  const isOfVersions =
    cause.id === 'wrongAddress' && versionWarnings.some(({ id }) => id === 'invalidAddresses');
  return {
    code: cause.id,
    severity: WARNINGS.has(cause.stops) ? 'warning' : 'error',
    title: formatCause(cause, nameOf, t),
    detail: '',
    fix: isOfVersions
      ? t('headline.fix_invalidAddresses')
      : adviceFor(t, cause.id, factsOfCause(cause, nameOf)),
  };
}

function explainDiagnosis(
  diagnosis: Diagnosis | null,
  { nameOf }: Cast,
  t: T,
): readonly ExplainedCause[] {
  if (diagnosis === null || !isLasting(diagnosis)) return [];
  const { chain = [], named = [] } = diagnosis.cause ?? {};
  const factors = chain.map((factor) => describeFactor(factor, nameOf, t));
  const best = recommendedRemedy(diagnosis);
  const remedy = best && describeRemedy(best.remedy, nameOf, t);
  return [
    {
      code: 'diagnosis',
      severity: needsRemedy(diagnosis) ? 'error' : 'warning',
      title: describeDiagnosis(diagnosis, nameOf, t),
      detail: chain.length > named.length ? `${t('diagnosis.chain')}: ${factors.join('; ')}.` : '',
      fix:
        best === null
          ? ''
          : t('diagnosis.outcomeOf', { remedy, outcome: describeOutcome(best, t) }),
    },
  ];
}

/** Without a lasting symptom, the remedies are the repairs of the active faults. */
function explainRemedies(diagnosis: Diagnosis, { nameOf }: Cast, t: T): readonly ExplainedRemedy[] {
  const best = recommendedRemedy(diagnosis);
  return [...diagnosis.trials, ...diagnosis.repairs]
    .filter(({ helps }) => helps)
    .map((trial) => ({
      title: describeRemedy(trial.remedy, nameOf, t),
      commands: describeCommands(trial, nameOf, t),
      cost: describeOutcome(trial, t),
      lostWrites: trial.effect.lostWrites,
      keepsData: trial.keepsData && trial.hasUnavoidableLoss !== true,
      isRecommended: trial === best,
    }));
}

function notesOn({ ledger }: RunSummary, diagnosis: Diagnosis | null, t: T): readonly string[] {
  const unsafe = (['lost', 'atRisk'] as const)
    .filter((kind) => ledger[kind] > 0 && diagnosis?.symptom?.kind !== kind)
    .map((kind) =>
      t('diagnosis.unexplained', { symptom: t(`diagnosis.${kind}`, { count: ledger[kind] }) }),
    );
  if (diagnosis === null) return unsafe;
  const { trials, passesAfterUs, untried } = diagnosis;
  const passes = t('diagnosis.passes', { length: formatDuration(passesAfterUs) });
  return [
    ...(passesAfterUs >= 0 ? [t('diagnosis.unexplained', { symptom: passes })] : []),
    ...(trials.length > 0 && !trials.some(({ helps }) => helps)
      ? [t('diagnosis.nothingHelps')]
      : []),
    ...(hasOnlyLossyRemedies(diagnosis) ? [t('diagnosis.onlyLossy')] : []),
    ...(untried > 0 ? [t('diagnosis.untried', { count: untried })] : []),
    ...unsafe,
  ];
}
