/** Runs a probe for a fixed time, beside whatever a test observes independently. */
import { planRuns, readChoices } from '../../src/analysis/runs/experiments/planRuns.ts';
import { startProbe } from '../../src/analysis/runs/experiments/probes/startProbe.ts';
import { finish, Sandbox } from '../../src/analysis/runs/Sandbox.ts';
import { SECOND_US } from '../../src/model/base/timeUnits.ts';
import { METRICS, type MetricName } from '../../src/model/formats/questions/metrics.ts';
import type { RunMetrics } from '../../src/model/protocol/Measuring.ts';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import { caseOf, questionOf, valueOf } from './manyRuns.ts';

export interface ProbeOptions {
  readonly settings?: string;
  readonly faults?: readonly string[];
  readonly metrics: readonly MetricName[];
  readonly seed?: number;
}

export class ProbeBench {
  readonly sandbox: Sandbox;
  readonly faultUs: number;
  readonly probe: ReturnType<typeof startProbe>;

  constructor({ settings = '', faults = [], metrics, seed = 1 }: ProbeOptions) {
    const [choice] = valueOf(readChoices(questionOf({ settings, cases: [caseOf(...faults)] })));
    if (choice === undefined) throw new Error('The question has no choice.');
    const plan = { ...planRuns(choice, choice.cases, seed), metrics };
    const [script = []] = plan.scripts;
    this.faultUs = plan.faultUs;
    this.sandbox = Sandbox.ofSetup(engineApi, plan.setup);
    this.sandbox.schedule(plan.before);
    finish(this.sandbox.runTo(plan.faultUs));
    this.probe = startProbe(this.sandbox, plan, script);
    this.sandbox.schedule(script);
  }

  /** Samples the probe after each second, and calls `onStep` after each of its steps. */
  run(seconds: number, stepUs = SECOND_US, onStep?: () => void): this {
    for (let us = stepUs; us <= seconds * SECOND_US; us += stepUs) {
      finish(this.sandbox.runTo(this.sandbox.nowUs + stepUs));
      if (us % SECOND_US === 0) this.probe.sample();
      onStep?.();
    }
    return this;
  }

  read(metric: MetricName): number {
    return METRICS[metric].of(this.probe.read(this.sandbox.summarize()) as RunMetrics);
  }

  /** The running nodes. */
  get nodes(): readonly number[] {
    const { states } = engineApi.observers.serviceStatusOf(this.sandbox.world);
    return [...states.keys()].filter((node) => states[node] === 'up');
  }

  /** Sends a command to a node in a copy of the run, as redis-cli would, and returns the reply. */
  ask(node: number, line: string): string {
    const copy = Sandbox.ofWorld(engineApi, this.sandbox.world);
    copy.apply({ type: 'console.command', console: 0, node, argv: line.split(' '), follow: false });
    finish(copy.runTo(copy.nowUs + 5_000));
    return copy.takeReplies().at(-1)?.text ?? '';
  }

  /** The sum of a field over the replies of all running nodes. */
  sumOf(command: 'INFO' | 'CLUSTER INFO', field: string): number {
    const pattern = new RegExp(`^${field}:(\\d+)`, 'm');
    const values = this.nodes.map((node) => pattern.exec(this.ask(node, command))?.[1] ?? 0);
    return values.map(Number).reduce((sum, value) => sum + value, 0);
  }
}
