/**
 * Runs with Sentinels: one master, its replicas, and who watches them. With two replicas the nodes are 0 A, 1 A/1,
 * 2 A/2, 3 S1, 4 S2, 5 S3.
 */
import { expandSetup } from '../../formats/setup/expandSetup.ts';
import type { RunSetup, WorkloadSetup } from '../../protocol/RunSetup.ts';
import type { SentinelCounts } from '../../protocol/CountedSetup.ts';
import type { TimedInput, WorldInput } from '../../protocol/WorldInput.ts';
import type { Choice, Said, Scenario } from '../Scenario.ts';
import { SENTINELS, WATCHED } from '../watched.ts';

export const A = 0;
export const A1 = 1;
export const A2 = 2;
export const S1 = 3;
export const S2 = 4;
export const S3 = 5;

export interface Deployment {
  readonly replicas?: number;
  readonly sentinels?: Partial<SentinelCounts>;
  /** Directives of all servers. */
  readonly config?: RunSetup['config'];
  /** Directives of single nodes, over those. */
  readonly own?: Readonly<Record<number, RunSetup['config']>>;
  readonly workload?: Partial<WorkloadSetup>;
}

function deploy(deployment: Deployment): RunSetup {
  const { replicas = 2, sentinels, config, own = {}, workload } = deployment;
  const { topology } = WATCHED;
  const run = expandSetup({
    ...WATCHED,
    topology: {
      ...topology,
      replicasPerMaster: replicas,
      sentinels: { ...SENTINELS, ...sentinels },
    },
    config: { ...WATCHED.config, ...config },
    workload: { ...WATCHED.workload, ...workload },
  });
  const processes = run.processes.map((process, index) =>
    own[index] === undefined
      ? process
      : { ...process, config: { ...process.config, ...own[index] } },
  );
  return { ...run, processes };
}

/** One position of a scenario's switch: its label, what is deployed, and what happens to it. */
export type Run = readonly [
  label: string | Said,
  deployment: Deployment,
  inputs: readonly TimedInput[],
];

export function scenario(name: string, about: Said, setting: Said, runs: readonly Run[]): Scenario {
  const choices = runs.map(([label, deployment, inputs], index): Choice => ({
    label: typeof label === 'string' ? { en: label, zh: label } : label,
    setup: { ...deploy(deployment), scenario: `${name}-${index + 1}` },
    inputs,
  }));
  return { name, about, setting, choices };
}

/** The page opens such a run at 4 s: whatever happens later can be read about first. */
export function at(seconds: number, ...inputs: readonly WorldInput[]): readonly TimedInput[] {
  return inputs.map((input) => ({ atUs: Math.round(seconds * 1_000_000), input }));
}

export function kill(...nodes: readonly number[]): readonly WorldInput[] {
  return nodes.map((node) => ({ type: 'node.kill', node }));
}

export function restart(...nodes: readonly number[]): readonly WorldInput[] {
  return nodes.map((node) => ({ type: 'node.restart', node, files: 'kept' }));
}

export function pause(...nodes: readonly number[]): readonly WorldInput[] {
  return nodes.map((node) => ({ type: 'node.pause', node }));
}

export function resume(...nodes: readonly number[]): readonly WorldInput[] {
  return nodes.map((node) => ({ type: 'node.resume', node }));
}

/** Nothing passes between the two groups; clients reach both unless they are said to be cut off from the first. */
export function cut(from: readonly number[], to: readonly number[], clients = false): WorldInput {
  return { type: 'link.cut', from, to, ways: 'both', clients };
}

export const HEAL: WorldInput = { type: 'link.heal', fault: 'all' };

/** A command that somebody types at a node, each console with a redis-cli of its own. */
export function type(node: number, line: string, console = 0): WorldInput {
  return { type: 'console.command', console, node, argv: line.split(' '), follow: false };
}
