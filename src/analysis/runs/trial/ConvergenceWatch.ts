/**
 * Checks a run once a second, and decides when its faults can have no further effect.
 *
 * `SettleWatch` answers another question: whether a deployment has returned to its earlier roles after
 * one event whose effect is immediate. An experiment's faults may stay active, change the roles for good,
 * or reach the clients much later, so this class waits for those delays and then measures what remains.
 */
import { listPendingOperations } from '../headline/operationReport.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { RunPlan } from '../../../model/protocol/Measuring.ts';
import type { RecoverySummary } from '../../../model/protocol/RecoverySummary.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { SupervisorActivity } from '../../../model/protocol/supervisor/SupervisorView.ts';
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';
import type { Observers } from '../../../simulator/engine/Engine.ts';
import type { ServiceStatus } from '../../../simulator/engine/index.ts';
import { isAnswered, isFullyServed } from '../outcome.ts';
import type { Computation, Sandbox } from '../Sandbox.ts';
import { delayedEffectUs } from './delayedEffectUs.ts';
import type { TrialEnd } from './runTrial.ts';
import { decisionDelayUs, hasUndecidedWrites } from './undecidedWrites.ts';

/** A run has converged after this many consecutive stable checks. */
const STABLE_CHECKS = 3;
/** Open-loop traffic is measured for at least this long after the last input, so that queues can fill. */
const TRAFFIC_US = 10 * SECOND_US;
/** An application runs this long beyond the effects of the last input, so that slow requests can end. */
const APPLICATION_US = 10 * SECOND_US;
/**
 * Extra time allowed for service to recover before an experiment run gives up. It starts once twice
 * the failure detection timeout and the fault's delayed effects have passed. It is enough for a
 * failover, a second election and a full sync.
 */
const TIMEOUT_MARGIN_US = 30 * SECOND_US;
/** Maximum time to wait for a slot migration job. */
const MIGRATION_TIMEOUT_US = 3_600 * SECOND_US;
/**
 * Maximum time to wait for the supervisor after the last input or the last pod of a rollout. It is
 * longer than the kubelet's longest back-off.
 */
const SUPERVISOR_TIMEOUT_US = 360 * SECOND_US;

export class ConvergenceWatch {
  /** The p99 latency in the worst second so far. */
  slowestUs = 0;
  private readonly sandbox: Sandbox;
  private readonly first: RunSummary;
  private readonly service: ServiceStatus;
  private readonly noticeUs: number;
  /** The longest delay between the injection of a fault and its effect on clients. */
  private readonly effectUs: number;
  /**
   * The longest delay between a console command and its effect on clients. A command can have a
   * delayed effect even while every node stays up, for example by stalling a replica.
   */
  private readonly commandEffectUs: number;
  private readonly lastInputUs: number;
  /**
   * Duration of the script's final burst of inputs, used to estimate how long a fault lasted before
   * it was repaired. The burst consists of the inputs within two failure detection timeouts of the
   * last input, whose effects the nodes may not have detected yet.
   */
  private readonly spanUs: number;
  private readonly joining: number;
  /** The time from the first input to the last, or null if the run must end as it did in engine 11. */
  private readonly faultsUs: number | null;
  private stableChecks = 0;
  /** When the run last continued only because of its undecided writes. */
  private undecidedAtUs = -Infinity;

  /** @param first the summary of the sandbox as it is now */
  constructor(
    sandbox: Sandbox,
    first: RunSummary,
    plan: Pick<RunPlan, 'setup' | 'faultUs' | 'noticeUs' | 'durationUs'>,
    script: readonly TimedInput[],
  ) {
    const { setup, faultUs, noticeUs, durationUs } = plan;
    this.sandbox = sandbox;
    this.first = first;
    this.service = sandbox.engine.observers.serviceStatusOf(sandbox.world);
    this.noticeUs = noticeUs;
    const writesPerSecond = this.first.clients.okPerSecond * (1 - setup.workload.readPercent / 100);
    const delayedUs = delayedEffectUs(setup, script, writesPerSecond);
    this.effectUs = Math.max(noticeUs, delayedUs);
    const hasCommands = script.some(({ input }) => input.type === 'console.command');
    this.commandEffectUs = hasCommands ? delayedUs : 0;
    // The repairs at the end of a duration are the last inputs.
    this.lastInputUs = durationUs ? faultUs + durationUs : (script.at(-1)?.atUs ?? faultUs);
    this.faultsUs = setup.engine11Rules ? null : this.lastInputUs - faultUs;
    const noticedUs = this.lastInputUs - 2 * noticeUs;
    this.spanUs =
      this.lastInputUs - (script.find(({ atUs }) => atUs > noticedUs)?.atUs ?? this.lastInputUs);
    this.joining = script.filter(({ input }) => input.type === 'process.add').length;
  }

  /** Includes the last second in `slowestUs`, and returns what the clients saw in it. */
  noteLatency(): ReturnType<Observers['clientSecond']> {
    const second = this.sandbox.engine.observers.clientSecond(this.sandbox.world);
    this.slowestUs = Math.max(this.slowestUs, second.traffic?.latencyP99Us ?? second.latencyP99Us);
    return second;
  }

  /** @returns null until the run has converged */
  check(): TrialEnd | null {
    const { engine, world } = this.sandbox;
    const { errors, traffic } = this.noteLatency();
    const supervisor = engine.observers.supervisorActivity(world);
    const sinceUs = world.nowUs - this.lastDisturbanceUs(supervisor);
    const isServed =
      isAnswered(errors, traffic) && isFullyServed(engine.observers.availability(world));
    const overdueUs = sinceUs - 2 * this.noticeUs - this.effectUs;
    const isLate = Math.min(overdueUs, world.nowUs - this.undecidedAtUs) >= TIMEOUT_MARGIN_US;
    if (sinceUs <= 0 || (!isServed && !isLate)) {
      this.stableChecks = 0;
      return null;
    }
    const last = this.sandbox.summarizeRecovery();
    const service = engine.observers.serviceStatusOf(world);
    const isAtWork =
      last.operators.some(({ state }) => state === 'running') ||
      listPendingOperations(last).length > 0;
    const isStable = isServed && !isAtWork && this.isSettled(last, service);
    this.stableChecks = isStable ? this.stableChecks + 1 : 0;
    const waitUs = Math.max(this.waitUs(last, service), traffic ? TRAFFIC_US : 0);
    const isAtRest =
      this.stableChecks >= STABLE_CHECKS &&
      sinceUs >= waitUs + (this.first.application ? APPLICATION_US : 0);
    const goesOn = isAtWork ? sinceUs < MIGRATION_TIMEOUT_US : isStable || !isLate;
    if (!isAtRest && goesOn && overdueUs < MIGRATION_TIMEOUT_US) return null;
    if (this.awaitsWrites(service, overdueUs)) {
      this.stableChecks = 0;
      this.undecidedAtUs = world.nowUs;
      return null;
    }
    return {
      hasSettled: isAtRest,
      isSupervisorAtWork: supervisor.isAtWork || supervisor.actedAtUs > world.nowUs - sinceUs,
    };
  }

  /** Checks the run at each whole second, after calling `onSecond`. */
  *runUntilConverged(onSecond?: () => void): Computation<TrialEnd> {
    for (let second = Math.floor(this.sandbox.nowUs / SECOND_US) + 1; ; second++) {
      yield* this.sandbox.runTo(second * SECOND_US);
      onSecond?.();
      const ending = this.check();
      if (ending !== null) return ending;
    }
  }

  /** Whether writes are at risk that the nodes can still keep or discard without a repair. */
  private awaitsWrites(service: ServiceStatus, overdueUs: number): boolean {
    const { engine, world } = this.sandbox;
    if (this.faultsUs === null || engine.observers.countWrites(world).atRisk === 0) return false;
    const summary = this.sandbox.summarize();
    const limitUs = TIMEOUT_MARGIN_US + decisionDelayUs(summary, this.faultsUs);
    return overdueUs < limitUs && hasUndecidedWrites(summary, service);
  }

  /** The time of the last input or action of the supervisor, which is now while it is at work. */
  private lastDisturbanceUs({ isAtWork, actedAtUs, advancedAtUs }: SupervisorActivity): number {
    const inputUs = Math.max(this.lastInputUs, this.sandbox.messageFaultsEndUs);
    const limitUs = Math.max(inputUs, advancedAtUs) + SUPERVISOR_TIMEOUT_US;
    return Math.max(inputUs, Math.min(limitUs, isAtWork ? this.sandbox.nowUs : actedAtUs));
  }

  /**
   * Whether no failover is in progress, no replaced master still acts as a master, all replicas are
   * synced, and the clients have shown that they can still use every shard.
   */
  private isSettled(
    summary: RecoverySummary,
    { masters, unlinkedReplicas }: ServiceStatus,
  ): boolean {
    const { failovers } = summary;
    return (
      failovers.every(({ outcome }) => outcome !== 'running') &&
      summary.servedSinceUs >=
        Math.max(this.lastInputUs, ...failovers.map(({ wonAtUs }) => wonAtUs)) &&
      masters.length <= this.service.masters.length + this.joining &&
      unlinkedReplicas.length <= this.service.unlinkedReplicas.length
    );
  }

  /**
   * Returns how long after the last input a fault may still have an effect. After a repair, a
   * connection may stay silent for as long as it was broken, because TCP doubles its retransmission
   * timeout.
   */
  private waitUs({ faults, nodeFaults }: RecoverySummary, { states }: ServiceStatus): number {
    const { engine, world } = this.sandbox;
    // The other nodes may not have noticed yet that the supervisor restarted one of them.
    const hasRestarted = engine.observers.supervisorActivity(world).actedAtUs >= 0;
    const isWhole =
      faults.length + nodeFaults.length === 0 &&
      states.every((one) => one === 'up' || one === 'removed');
    const repairedUs = Math.max(this.commandEffectUs, Math.min(this.spanUs, this.noticeUs));
    const lateUs = isWhole && !hasRestarted ? repairedUs : this.effectUs;
    return lateUs + STABLE_CHECKS * SECOND_US;
  }
}
