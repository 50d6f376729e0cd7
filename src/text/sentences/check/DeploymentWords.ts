/** Puts the results of one checked deployment into words. */
import { must, unreachable } from '../../../model/base/assert.ts';
import { SLOT_COUNT } from '../../../model/base/slotCount.ts';
import type { T } from '../../i18n/translate.ts';
import type {
  DomainFailure,
  DomainFailureResult,
  FailureDomain,
  Fix,
  RecoveryObstacle,
} from '../../../model/protocol/ResilienceReport.ts';
import type { Restart, RestartResult } from '../../../model/protocol/RestartReport.ts';
import type { DeploymentResult } from '../../../analysis/twin/check/CheckResult.ts';
import { directiveOf } from '../../../analysis/twin/check/explainTwin.ts';
import type { SinglePoint } from '../../../analysis/twin/check/singlePoints.ts';
import { listNames } from '../../../analysis/twin/check/Sources.ts';
import type { Substitution } from '../../../analysis/twin/check/substitutions.ts';
import type { TestedFix } from '../../../analysis/twin/check/TestedFix.ts';
import type { Evidence, SinglePointEvidence } from '../../../analysis/twin/check/TwinFinding.ts';
import {
  describeCurrentProblem,
  describeState,
  explainRemedies,
  type ExplainedRemedy,
  type ProblemWords,
} from '../explainWords.ts';
import { castOf, type Cast } from '../headline/Cast.ts';
import {
  describeFix,
  describeObstacles,
  describeRisk,
  describeRow,
  describeVerdict,
  describeWarning,
  formatOutage,
  listNodes,
} from '../resilience/resilienceWords.ts';
import {
  describeRemedies,
  describeRestart,
  describeRestartCause,
  describeRestartEffect,
  describeRestartVerdict,
} from '../resilience/restartWords.ts';
import { describeAdvice, describeFact } from '../texts/textWords.ts';
import { describeStated, describeTestedFix, paragraphOf, wordsOf } from './findingWords.ts';
import { translatorUnder } from './translatorUnder.ts';
import { describeUpgradeFinding } from './upgradeFindingWords.ts';

type Of<Kind extends Evidence['kind']> = Extract<Evidence, { kind: Kind }>;

export class DeploymentWords {
  readonly #result: DeploymentResult;
  readonly #t: T;
  readonly #cast: Cast;
  /** The names that the sentences have used so far. */
  readonly #names = new Set<string>();

  constructor(result: DeploymentResult, t: T) {
    this.#result = result;
    this.#t = translatorUnder(result.substitutions, t);
    this.#cast = { ...castOf(result.tested?.now.situation.summary ?? null), nameOf: this.#nameOf };
  }

  readonly #nameOf = (node: number): string => {
    const name = this.#result.open.nameOf(node);
    this.#names.add(name);
    return name;
  };

  /** Gives the addresses of the nodes that the sentences so far have called by a name of the twin, such as A/1. */
  legend(): string | null {
    const { labels, places } = this.#result.open.twin;
    const entries = (labels.length > 0 ? [] : places)
      .filter(([, name]) => this.#names.has(name))
      .map(([address, name]) => this.#t('check.legendEntry', { name, address }));
    return entries.length === 0 ? null : this.#t('check.legend', { entries: listNames(entries) });
  }

  /** The twin always starts, so it must not report a failover for files that have an error. */
  verdict(): string {
    const { tested, singlePoints, restarts, isBroken, unreadImages, findings } = this.#result;
    const [first] = singlePoints;
    if (unreadImages.length > 0)
      return this.#t('check.imageNotRead', { names: listNames(unreadImages) });
    if (this.#result.substitutions[0]?.effect === 'untestable')
      return paragraphOf([this.#t('check.nothingTested'), ...this.substitutions()]);
    if (tested === null || (isBroken && first === undefined)) return this.#t('check.notAsWritten');
    const verdict = paragraphOf([
      first ? this.#singlePointTitle(first) : describeVerdict(tested.report, this.#nameOf, this.#t),
      first && this.#caveat(),
      restarts && !isBroken ? describeRestartVerdict(restarts, this.#t) : '',
    ]);
    const { condition } =
      findings.find(
        (one) =>
          one.condition && (one.condition.isLikelyError || one.evidence.kind === 'singlePoint'),
      ) ?? {};
    if (condition === undefined) return this.#under('assumeOmitted', verdict);
    const text = first ? verdict : this.#t('check.notAsWritten');
    return paragraphOf([
      describeFact(this.#t, condition.guess),
      this.#t('check.ifAssumed', { text }),
    ]);
  }

  substitutions(): readonly string[] {
    return [...new Set(this.#result.substitutions.map((one) => describeFact(this.#t, one)))];
  }

  testedFix(fix: TestedFix): string {
    return describeTestedFix(fix, this.#t);
  }

  remedies(): readonly ExplainedRemedy[] {
    const diagnosis = this.#find('assumeOmitted') ? null : this.#result.tested?.now.diagnosis;
    // The twin does not have the real keys, so it cannot show that a repair brings back old ones.
    const mayHaveOldKeys = this.#result.findings.some(
      ({ code, evidence }) =>
        code === 'infoOpenSlot' && evidence.kind === 'fact' && 'variant' in evidence.fact.params,
    );
    const remedies = diagnosis ? explainRemedies(diagnosis, this.#cast, this.#t) : [];
    const fitting = remedies.filter(
      ({ title }) => !mayHaveOldKeys || !/--cluster fix|MIGRATE/.test(title),
    );
    if (!this.#find('assumeStopped')) return fitting;
    return fitting.map((one) => ({
      ...one,
      cost: this.#under('assumeStopped', one.cost),
      isRecommended: false,
    }));
  }

  #find(code: string): Substitution | undefined {
    return this.#result.substitutions.find((one) => one.code === code);
  }

  /** States a substitution as the condition of a text. */
  #under(code: 'assumeStopped' | 'assumeOmitted', text: string): string {
    const found = this.#find(code);
    return found && text !== '' ? this.#t(`check.if_${code}`, { ...found.params, text }) : text;
  }

  /** The twin has replaced a stopped master by the time of its tests, which the real deployment may not have. */
  #afterStopped(text: string): string {
    const isPending = this.#result.findings.some(
      ({ evidence }) =>
        evidence.kind === 'fact' &&
        'promotion' in evidence.fact.params &&
        /^node(?:Stopped|Silent|Unreachable)$/.test(String(evidence.fact.params['words'])),
    );
    return isPending && text !== '' ? this.#t('check.afterStopped', { text }) : text;
  }

  failureTitle(place: FailureDomain): string {
    return describeRow({ ...place, name: this.#machineName(place) }, this.#nameOf, this.#t);
  }

  restartTitle(restart: Restart): string {
    return describeRestart(restart, this.#nameOf, this.#t);
  }

  finding(evidence: Evidence): ProblemWords {
    const words = this.#finding(evidence);
    if (evidence.kind === 'guesses') return words;
    return {
      ...words,
      title: this.#under('assumeOmitted', words.title),
      fix: this.#under('assumeOmitted', words.fix),
    };
  }

  #finding(evidence: Evidence): ProblemWords {
    const t = this.#t;
    switch (evidence.kind) {
      case 'fact':
        return describeStated(evidence, t);
      case 'guesses': {
        const [title = '', ...others] = evidence.facts.map((fact) => describeFact(t, fact));
        return wordsOf(title, paragraphOf(others), describeFact(t, evidence.advice));
      }
      case 'current': {
        const { title, detail, fix } = this.#current(evidence);
        return wordsOf(
          this.#under('assumeStopped', title),
          detail,
          this.#under('assumeStopped', fix),
        );
      }
      case 'singlePoint':
        return this.#singlePoint(evidence);
      case 'placement':
        return this.#placement(evidence);
      case 'slowFailover':
        return this.#slowFailover(evidence);
      case 'clientErrors': {
        const { failure, others: count } = evidence;
        const title = `${this.failureTitle(failure.place)}: ${describeRisk(failure, t)}`;
        return wordsOf(title, count === 0 ? '' : t('check.otherFailures', { count }));
      }
      case 'harmfulRestart':
        return this.#harmfulRestart(evidence);
      case 'slowRestart': {
        const { result, limitUs } = evidence;
        const times = { outage: formatOutage(result.outageUs), limit: formatOutage(limitUs) };
        return wordsOf(t('check.slowRestart', times), this.#restartEffect(result));
      }
      case 'unfinishedRestart':
        return wordsOf(this.#restartEffect(evidence.result));
      case 'upgradeVerdict':
      case 'upgradeCaveat':
      case 'upgradeRollout':
      case 'slowUpgrade':
        return describeUpgradeFinding(evidence, this.#result, t);
      default:
        return unreachable(evidence);
    }
  }

  #current({ problem }: Of<'current'>): ProblemWords {
    if (problem !== null) return this.#problem(problem);
    const { now } = must(this.#result.tested, 'a twin with a current problem was tested');
    return wordsOf(describeState(now.situation, this.#cast, this.#t, true));
  }

  #problem(problem: NonNullable<Of<'current'>['problem']>): ProblemWords {
    const words = describeCurrentProblem(problem, this.#cast, this.#t);
    const directive = this.#isFromFiles ? directiveOf(problem) : undefined;
    if (directive === undefined || words.fix === '') return words;
    return { ...words, fix: paragraphOf([words.fix, this.#t('check.alsoInFiles', { directive })]) };
  }

  get #isFromFiles(): boolean {
    return this.#result.machines.length > 0;
  }

  /** Deployment files can undo a command at the next start, so their own change comes first. */
  #fix(fix: Fix): string {
    const edits = fix.changes.flatMap((change) =>
      this.#isFromFiles && change.kind === 'command'
        ? this.#t('check.setInFiles', { directive: change.argv.at(-2), value: change.argv.at(-1) })
        : [],
    );
    return paragraphOf([...edits, describeFix(fix, this.#nameOf, this.#t)]);
  }

  /** The twin's addresses are in none of the files, so a machine has the name that the files give it. */
  #machineName({ kind, name, nodes }: FailureDomain): string {
    const machine = kind === 'machine' ? this.#result.machines[nodes[0] ?? 0] : undefined;
    if (machine === undefined) return name;
    const [, type, pod] = /^(docker|host|pod):(.*)$/s.exec(machine) ?? [];
    if (type === undefined) return machine;
    if (type === 'pod') return this.#t('check.machineOfPod', { pod });
    return this.#t(type === 'docker' ? 'check.dockerHost' : 'check.oneHost');
  }

  /** The twin's clients use only the masters that Sentinels monitor, so their failed writes say nothing about the other masters. */
  #hitsOneOfMasters({ place }: DomainFailure): boolean {
    const { isCluster, shards } = this.#result.open.layout;
    return !isCluster && place.masters.length > 0 && place.masters.length < shards.length;
  }

  /** A container that was not understood may run the replica or the Sentinel that seems to be missing. */
  #caveat(): string | undefined {
    const found = this.#find('assumeNoOtherNodes');
    return found && describeFact(this.#t, found);
  }

  #singlePointTitle({ isSingle, failures }: SinglePoint): string {
    const t = this.#t;
    const [worst] = failures;
    // A pod is named by its first node.
    const nodes = inNodeOrder(failures).flatMap(({ place }) => place.nodes.slice(0, 1));
    const isPart = worst.unserved < SLOT_COUNT || this.#hitsOneOfMasters(worst);
    if (failures.length > 1)
      return t('check.eachSinglePoint', {
        nodes: listNodes(nodes, this.#nameOf, t),
        outcome: t(isPart ? 'check.thenItsKeys' : 'safety.thenAllFail'),
      });
    if (isSingle && worst.unserved >= SLOT_COUNT && isPart)
      return t('check.oneOfMasters', { node: listNodes(nodes, this.#nameOf, t) });
    const place = isSingle
      ? ({ ...worst.place, kind: 'node', nodes } as const)
      : { ...worst.place, name: this.#machineName(worst.place) };
    const masters = this.#result.tested?.report.masters ?? 0;
    return describeWarning({ ...worst, place }, masters, this.#nameOf, t);
  }

  #singlePoint({ point, fix, advice, problems = [], reason }: SinglePointEvidence): ProblemWords {
    const t = this.#t;
    const obstacles = inNodeOrder(point.failures).flatMap((one) => one.obstacles);
    const reasons = problems.map((one) => this.#problem(one));
    const failure = { ...point.failures[0], obstacles };
    const isOverstated = failure.unserved >= SLOT_COUNT && this.#hitsOneOfMasters(failure);
    const detail = paragraphOf([
      this.#caveat(),
      ...reasons.map(({ title }) => title),
      reason && describeFact(t, reason),
      isOverstated ? describeObstacles(failure, this.#nameOf, t) : this.#effect(failure),
    ]);
    const own = advice ? describeFact(t, advice) : fix && this.#fix(fix);
    const forReason = reasons[0]?.fix ?? (reason && describeAdvice(t, reason));
    const title = this.#singlePointTitle(point);
    const remedy = own ?? forReason ?? '';
    if (point.code !== 'noFailover')
      return wordsOf(title, detail, this.#under('assumeStopped', this.#afterStopped(remedy)));
    if (!this.#find('noSentinelShown')) return wordsOf(title, detail, remedy);
    const others = obstacles.filter(({ kind }) => kind !== 'noFailover');
    return wordsOf(
      paragraphOf([title, t('check.unlessSentinels')]),
      paragraphOf([t('check.noSentinelShown'), this.#effect({ ...failure, obstacles: others })]),
      paragraphOf([remedy, t('check.showSentinels')]),
    );
  }

  #effect(failure: DomainFailure | DomainFailureResult): string {
    const t = this.#t;
    const effect = 'newlyLost' in failure ? describeRisk(failure, t) : `${t('safety.byCount')}.`;
    const [quorum] = failure.obstacles.flatMap((one) => this.#unreachableQuorum(one) ?? []);
    const obstacles = failure.obstacles.filter((one) => this.#unreachableQuorum(one) === null);
    return paragraphOf([
      quorum,
      describeObstacles({ ...failure, obstacles }, this.#nameOf, t),
      effect,
    ]);
  }

  /** Returns null unless the quorum exceeds the number of all Sentinels. */
  #unreachableQuorum(obstacle: RecoveryObstacle): string | null {
    if (obstacle.kind !== 'fewSentinels') return null;
    const { master } = obstacle;
    const { sentinels = [] } =
      this.#result.open.layout.shards.find((one) => one.master === master) ?? {};
    const [first] = sentinels;
    // Sentinels that have not discovered each other still monitor the master.
    const count = Math.max(sentinels.length, ...sentinels.map(({ known }) => known));
    if (first === undefined || sentinels.some(({ quorum }) => quorum <= count)) return null;
    const { quorum } = first;
    return this.#t('check.quorumTooHigh', { quorum, count, master: this.#nameOf(master) });
  }

  #placement({ topology, pods, key, failure }: Of<'placement'>): ProblemWords {
    const t = this.#t;
    const about = { nodes: listNodes(pods, this.#nameOf, t), key };
    const hasKey = topology === 'machine' && key !== null;
    const title = t(hasKey ? 'check.sharedByKey' : `check.shared_${topology}`, about);
    return wordsOf(title, this.#effect(failure), t(`check.spread_${topology}`));
  }

  #slowFailover({ failure, limitUs, directive }: Of<'slowFailover'>): ProblemWords {
    const t = this.#t;
    const times = { outage: formatOutage(failure.outageUs), limit: formatOutage(limitUs) };
    return wordsOf(
      t('check.slowFailover', times),
      t('check.slowFailover_detail', { failure: this.failureTitle(failure.place) }),
      t('check.slowFailover_fix', { directive }),
    );
  }

  #restartEffect(result: RestartResult): string {
    return `${this.restartTitle(result)}: ${describeRestartEffect(result, this.#nameOf, this.#t)}`;
  }

  #harmfulRestart(evidence: Of<'harmfulRestart'>): ProblemWords {
    const { cause, workload, result, others: count, advice, reason } = evidence;
    const t = this.#t;
    const title = advice.cause
      ? describeFact(t, advice.cause)
      : describeRestartCause(cause, workload, t);
    const proof = t(result === null ? 'safety.fixUntested' : 'safety.restartFixTested');
    const fix = paragraphOf([
      ...(advice.remedies.length === 0 ? [] : [describeRemedies(advice.remedies, t), proof]),
      ...advice.facts.map((fact) => describeFact(t, fact)),
    ]);
    if (result === null) return wordsOf(title, t('check.fromSettings'), fix);
    const others = count > 0 ? t('check.otherRestarts', { count }) : '';
    return wordsOf(
      title,
      paragraphOf([this.#restartEffect(result), others, reason && describeFact(t, reason)]),
      fix,
    );
  }
}

function inNodeOrder(failures: readonly DomainFailure[]): readonly DomainFailure[] {
  return failures.toSorted((a, b) => (a.place.nodes[0] ?? 0) - (b.place.nodes[0] ?? 0));
}
