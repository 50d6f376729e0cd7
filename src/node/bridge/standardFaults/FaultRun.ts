/**
 * One standard fault from FAULT-BEGIN to FAULT-END. It strikes at a client's command, and is then
 * held and repaired whether or not the test's work has returned.
 */
import type { TestFailure } from '../../../model/protocol/TestFailure.ts';
import type { LiveWorld } from '../../../playback/host/live/LiveWorld.ts';
import { ControlRefusal, type ControlContext } from '../control/ControlContext.ts';
import { textOf } from '../control/bytes.ts';
import { nodeText } from '../explain/waitingClients.ts';
import type { FaultName, FaultOutcome } from '../library/slotscope.d.ts';
import { ProcedureOperator } from '../procedures/ProcedureOperator.ts';
import { ClientEvidence } from './ClientEvidence.ts';
import { seenText } from './commandKinds.ts';
import { CommandTap, type SeenCommand } from './CommandTap.ts';
import { defaultHoldUs, listCandidates } from './failoverState.ts';
import { LongestWait } from './LongestWait.ts';
import { LossRecord } from './LossRecord.ts';
import { describeRemedies, type AdviceMode } from './remedies.ts';
import { StallFreeClock } from './StallFreeClock.ts';
import type { Injection, StandardFaultOutcome, StandardFault } from './StandardFault.ts';
import { NO_FAULT, STANDARD_FAULTS } from './standardFaults.table.ts';
import { StrikeLag } from './StrikeLag.ts';
import { describePoint, type StrikePoint } from './StrikePoint.ts';
import { Trigger } from './Trigger.ts';
import { WorkRecord } from './WorkRecord.ts';

export interface FaultPlan {
  readonly name: FaultName | typeof NO_FAULT;
  readonly point: StrikePoint;
  /** The longest time for which the fault is held, or null for the default. */
  readonly holdUs: number | null;
  readonly isRepairSlow: Injection['isRepairSlow'];
}

interface Struck extends StandardFaultOutcome {
  readonly fault: StandardFault;
  readonly strike: SeenCommand;
  readonly evidence: ClientEvidence;
}

export class FaultRun {
  /** True from the strike until the deployment has settled. */
  isActive = false;
  hasEnded = false;
  /** What a replay says about this run, once it has ended, if the fault struck. */
  summary: Omit<TestFailure, 'error'> | null = null;
  private readonly plan: FaultPlan;
  private readonly operator: ProcedureOperator;
  private readonly fault: StandardFault | null;
  private readonly trigger: Trigger | null;
  private readonly commands: CommandTap;
  private readonly work = new WorkRecord();
  private readonly clock: StallFreeClock;
  private readonly longestWait: LongestWait;
  private readonly losses: LossRecord;
  private readonly outcome: Promise<FaultOutcome>;
  private readonly lag: StrikeLag | null;
  private evidence: ClientEvidence | null = null;
  private workReturnedUs: number | null = null;

  constructor(context: ControlContext, live: LiveWorld, plan: FaultPlan) {
    this.plan = plan;
    this.operator = new ProcedureOperator(context);
    this.fault = plan.name === NO_FAULT ? null : STANDARD_FAULTS[plan.name];
    this.lag = this.fault?.lagUs === undefined ? null : new StrikeLag(this.fault.lagUs);
    this.commands = new CommandTap(live, context.tap);
    this.clock = new StallFreeClock(live);
    this.losses = new LossRecord(live);
    const blocked = new Set([...this.commands.unanswered.keys()].map(({ conn }) => conn));
    this.trigger =
      this.fault &&
      new Trigger(this.fault, plan.point, blocked, {
        onCandidate: () => this.lag && context.act((now) => this.lag?.begin(now)),
        onStrike: (strike) => this.onStrike(strike),
      });
    this.longestWait = new LongestWait({
      nowUs: () => this.clock.nowUs,
      isWorking: () => this.workReturnedUs === null,
    });
    // The trigger comes first, so that the others know of a strike when they see its reply.
    this.commands.listeners.push(
      ...(this.trigger ? [this.trigger] : []),
      this.longestWait,
      this.work,
      this.losses,
    );
    this.outcome = this.run();
    // FAULT-END reports an error, but a client may never send it.
    this.outcome.catch(() => {});
  }

  /** Notes that the work has returned, and resolves when the fault has been repaired. */
  end(): Promise<FaultOutcome> {
    this.workReturnedUs ??= this.operator.context.act(({ nowUs }) => nowUs);
    this.trigger?.disarm();
    return this.outcome;
  }

  private onStrike(strike: SeenCommand): void {
    const { tap } = this.operator.context;
    this.isActive = true;
    tap.hold();
    this.longestWait.noteStrike(tap.connections.values());
    this.evidence = new ClientEvidence(tap.connections.values());
    if (this.fault?.losesReply === true) {
      const unanswered = this.commands.unanswered.get(strike.client) ?? [];
      this.evidence.interrupt([strike, ...unanswered]);
      this.longestWait.withholdReply(strike.client);
    }
    this.commands.listeners.push(this.evidence);
  }

  private async run(): Promise<FaultOutcome> {
    const { trigger, fault } = this;
    const { act, fastForward } = this.operator.context;
    try {
      await fastForward(Infinity, (live) => {
        if (!this.isActive) this.lag?.endIfUnused(live, [...(trigger?.unanswered.keys() ?? [])]);
        return this.isActive || this.workReturnedUs !== null;
      });
      const { evidence } = this;
      const strike = trigger?.strike ?? null;
      const result =
        fault && strike && evidence
          ? await this.inject(fault, strike, evidence)
          : this.explainMiss();
      act((live) => this.lag?.end(live));
      this.isActive = false;
      // With fake timers, time passes only while something waits.
      await fastForward(Infinity, () => this.workReturnedUs !== null);
      return this.conclude(result);
    } finally {
      this.isActive = false;
      this.hasEnded = true;
      this.commands.stop();
      this.clock.stop();
    }
  }

  /** @returns the fault's outcome, or the reason why it could not be injected */
  private async inject(
    fault: StandardFault,
    strike: SeenCommand,
    evidence: ClientEvidence,
  ): Promise<Struck | string> {
    const { act, tap } = this.operator.context;
    const injection = act((live) => this.prepare(live, fault, strike));
    try {
      const running = fault.run(injection);
      // `run` kills the master before its first `await`, so the end of the delay cannot save a write.
      act((live) => this.lag?.end(live));
      return { ...(await running), fault, strike, evidence };
    } catch (thrown) {
      if (!(thrown instanceof ControlRefusal)) throw thrown;
      return `The fault could not be injected: ${textOf(thrown.message)}.`;
    } finally {
      act(() => {
        tap.release();
        tap.heal();
      });
    }
  }

  private prepare(live: LiveWorld, fault: StandardFault, strike: SeenCommand): Injection {
    const { node } = strike.client;
    const master = live.ports().indexOf(live.nodes()[node]?.masterPort ?? -1);
    const victim = fault.target === 'master' && master >= 0 ? master : node;
    const replicas = listCandidates(live, victim);
    return {
      operator: this.operator,
      strike,
      moment: fault.moment,
      victim,
      replicas,
      holdUs: this.plan.holdUs ?? defaultHoldUs(live, replicas.length > 0),
      isRepairSlow: this.plan.isRepairSlow,
      workReturnedUs: () => this.workReturnedUs,
      commands: this.commands,
    };
  }

  private explainMiss(): string {
    if (this.trigger === null) return '';
    const key = this.fault?.needsKey ? ' or has no key' : '';
    const change = this.fault?.moment === 'after' ? ', nor does a write that changes nothing' : '';
    return `The fault never struck. It waited for ${describePoint(this.trigger.point)} of the work. A command that uses no data${key} does not count${change}.`;
  }

  private conclude(result: Struck | string): FaultOutcome {
    const { name } = this.plan;
    const { kind, writes } = this.work;
    const always = { name, kind, writes, longestWaitMs: this.longestWait.ms };
    if (typeof result === 'string') return { ...always, ...UNSTRUCK, cause: result };
    const { operator } = this;
    const { fault, strike, hang = null, isFailoverMissing = false } = result;
    const remarks = [...(result.remarks ?? []), ...result.evidence.remarks];
    const node = operator.statusOf(strike.client.node);
    const losses = operator.context.act((live) => this.losses.describe(live, fault.lossProblem));
    // The errors and reconnects of a client that the repair has rescued say nothing about a real failure.
    const reactions =
      hang === null
        ? result.evidence.describe(executionOf(result), losses.lostWrites > 0)
        : { story: [], problems: [] };
    const problems = [...(result.problems ?? []), ...losses.problems, ...reactions.problems];
    const remedies = describeRemedies(problems, modeOf(operator));
    const cause = [
      `The fault struck at ${seenText(strike)} on ${nodeText(node)}: ${fault.description}.`,
      ...result.story,
      ...losses.story,
      ...reactions.story,
      ...(remedies.length > 0 ? ['What to change:', ...remedies] : []),
    ].join(' ');
    const key = strike.key && textOf(strike.key);
    const struckAt = { command: strike.name, key, node: node.name, port: node.port };
    const command = `${seenText(strike)} on ${node.name}`;
    this.summary = { fault: name, atUs: strike.atUs, command, cause };
    const { lostWrites, lostKeys } = losses;
    return { ...always, struckAt, cause, hang, remarks, isFailoverMissing, lostWrites, lostKeys };
  }
}

const UNSTRUCK = {
  struckAt: null,
  hang: null,
  remarks: [],
  isFailoverMissing: false,
  lostWrites: 0,
  lostKeys: [],
} satisfies Partial<FaultOutcome>;

function executionOf({ fault, hasResumedAsMaster }: Struck): 'executed' | 'possible' | 'none' {
  if (fault.losesReply === true) return 'executed';
  return hasResumedAsMaster === true ? 'possible' : 'none';
}

function modeOf(operator: ProcedureOperator): AdviceMode {
  if (operator.isCluster) return 'cluster';
  return operator.sentinels.length > 0 ? 'sentinel' : 'any';
}
