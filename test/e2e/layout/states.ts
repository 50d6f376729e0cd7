/** The paused runs that the layout test opens. */
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import { engineApi } from '../../../src/simulator/engine/engineApi.ts';
import { expandSetup } from '../../../src/model/formats/setup/expandSetup.ts';
import { isRemoved } from '../../../src/model/protocol/deployment.ts';
import type { RunSetup } from '../../../src/model/protocol/RunSetup.ts';
import type { TimedInput } from '../../../src/model/protocol/WorldInput.ts';
import type { Scenario } from '../../../src/content/scenarios/Scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../../src/content/scenarios/builtInScenarios.ts';
import { HostBench } from '../../support/hostBench.ts';
import { runOf } from '../../support/pairs/pairBench.ts';
import type { Deployment } from './layoutFaults.ts';
import { randomOperations } from './randomOperations.ts';
import { randomScript, type Script } from './randomScript.ts';
import { LOAD_AT_S, LOAD_RUNS } from '../../support/loadRuns.ts';

export interface State {
  /** A scenario's name, the name of a hand-written state, or the seed of a random state. */
  readonly name: string;
  /** The settings and faults of a state that is not a scenario. */
  readonly description: string;
  readonly setup: RunSetup;
  readonly inputs: readonly TimedInput[];
  readonly atUs: number;
  /** Whether the state is also checked with the Clients panel open. */
  readonly hasTraffic?: boolean;
}

const RANDOM_STATES = 100;
/** With the default timeouts, a failover is running or has just ended this long after its fault. */
const AFTER_FAULT_US = 3 * SECOND_US;
/** Each second after a fault takes up to ten seconds to simulate in a cluster of hundreds of nodes. */
const LARGE = { nodesMin: 100, afterFaultUs: SECOND_US / 5 };
const KILL_A: TimedInput = { atUs: 4 * SECOND_US, input: { type: 'node.kill', node: 0 } };

const WRITTEN: Readonly<Record<string, Script>> = {
  mixedPartition: {
    settings: 'masters 3; replicas 2',
    faults: ['4 cut A, A/1, B/1, C/2 from A/2, B, B/2, C, C/1'],
    atS: 10,
  },
  mixedPartitionAndKill: {
    settings: 'masters 3; replicas 2',
    faults: ['4 cut A, A/1, B/1, C/2 from A/2, B, B/2, C, C/1', '8 kill C', '9 pause B/1'],
    atS: 11.5,
  },
  splitBrain: {
    settings: 'mode sentinel',
    faults: ['4 cut A, S1 from A/1, A/2, S2, S3'],
    atS: 12,
  },
  harmfulRestart: {
    settings: '',
    faults: ['3 pause A/1', '4 kill A', '10 isolate B', '16 resume A/1'],
    atS: 24.003,
  },
  fiveReplicas: {
    settings: 'mode sentinel; replicas 5',
    faults: ['3 delay replication by 2 s'],
    atS: 9.004,
  },
  sixtyNodes: { settings: 'masters 20; replicas 2', faults: ['3 kill D'], atS: 5.205 },
  sites: { settings: 'sites 3', faults: ['3 delay replication by 500 ms'], atS: 5.006 },
  pausedMaster: { settings: 'masters 3; replicas 2', faults: ['4 pause C'], atS: 10.001 },
  killedSentinel: { settings: 'mode sentinel', faults: ['4 isolate A', '9 kill S1'], atS: 12.003 },
};

/** Each listed scenario shortly after its first fault. In a scenario without faults, A is killed. */
export function scenarioStates(): readonly State[] {
  return BUILT_IN_SCENARIOS.flatMap(stateOfScenario);
}

export function scriptedStates(): readonly State[] {
  const seeds = Array.from({ length: RANDOM_STATES }, (_, at) => at + 1);
  return [
    ...Object.entries(WRITTEN).map(([name, script]) => stateOfScript(name, script)),
    ...seeds.map(randomState),
  ];
}

export function loadStates(): readonly State[] {
  return Object.entries(LOAD_RUNS).map(([name, runOfState], index) => ({
    ...runOfState(),
    name,
    description: '',
    atUs: LOAD_AT_S * SECOND_US + (index + 1) * 1_000,
    hasTraffic: true,
  }));
}

/** @param selection names, seeds and ranges of seeds, such as `three,17,20-29`. */
export function isSelected({ name }: Pick<State, 'name'>, selection: string): boolean {
  return selection.split(',').some((word) => {
    const [, from, to] = /^(\d+)-(\d+)$/.exec(word) ?? [];
    return word === name || (+name >= Number(from) && +name <= Number(to));
  });
}

/** Simulates a state, to get its link and its nodes. */
export function simulate({ setup, inputs, atUs }: State): Deployment & { readonly link: string } {
  const bench = new HostBench(engineApi);
  bench.returnsFrames = false;
  const { nodes } = bench.get('run.open', { setup, inputs, atUs }).summary;
  return {
    link: bench.get('run.link', null),
    nodes: nodes.map(({ name }) => name),
    removed: nodes.filter(isRemoved).map(({ index }) => index),
  };
}

function stateOfScenario({ name, choices: [choice] }: Scenario, index: number): readonly State[] {
  if (choice === undefined) return [];
  const setup = 'processes' in choice.setup ? choice.setup : expandSetup(choice.setup);
  const [first = KILL_A, ...others] = choice.inputs;
  const inputs = [first, ...others];
  const fault = inputs.find(({ input }) => !/^(console|workload|process)\./.test(input.type));
  const afterUs = setup.processes.length >= LARGE.nodesMin ? LARGE.afterFaultUs : AFTER_FAULT_US;
  // The test knows from the clock that a state has opened, so each scenario gets its own millisecond.
  const atUs = (fault ?? first).atUs + afterUs + index * 1_000;
  return [{ name, description: '', setup, inputs, atUs }];
}

export function stateOfScript(
  name: string,
  { settings, faults, atS }: Script,
  seed?: number,
): State {
  const description = `${settings} | ${faults.join(' | ')} | paused at ${atS} s`;
  const { setup, inputs } = runOf(faults, settings, seed);
  const atUs = Math.round(atS * SECOND_US);
  return { name, description, setup: { ...setup, scenario: 'custom' }, inputs, atUs };
}

/** Two of five random states also have operations. */
function randomState(seed: number): State {
  const state = stateOfScript(String(seed), randomScript(seed), seed);
  if (seed % 5 >= 2) return state;
  const operations = randomOperations(seed, state.setup, state.atUs);
  return {
    ...state,
    description: `${state.description} | ${JSON.stringify(operations)}`,
    inputs: [...state.inputs, ...operations].toSorted((a, b) => a.atUs - b.atUs),
  };
}
