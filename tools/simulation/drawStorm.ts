/**
 * Generates faults at random times. It tracks which nodes are up, so that each fault is valid when
 * it occurs.
 *
 * At the end everything is undone: paused nodes are resumed, machines are powered on, dead nodes
 * are restarted with their files, and all links are healed. The workload keeps running.
 */
import { unreachable } from '../../src/base/assert.ts';
import {
  FAULT_ROWS,
  FAULT_TYPES,
  type FaultInput,
  type FaultType,
} from '../../src/protocol/faults/faults.table.ts';
import { NEEDS, type Field, type NodeState } from '../../src/protocol/faults/FaultRow.ts';
import type { TimedInput } from '../../src/protocol/WorldInput.ts';
import { below, chance, pick, type RandomSource } from './RandomSource.ts';

/**
 * Earliest time of a fault, in µs. By then the 2 s for which a newly started master rejects
 * commands have passed, and the cluster is healthy and serving.
 */
const START_US = 3_000_000;

export interface Storm {
  readonly inputs: readonly TimedInput[];
  readonly faultsEndUs: number;
}

/**
 * A lookup table from a random integer to the fault type to inject. Each entry of the fault table
 * (`FAULT_ROWS`) lists the integers that select it.
 */
const FACES: readonly FaultType[] = FAULT_TYPES.flatMap((type) => {
  const { storm } = FAULT_ROWS[type];
  return storm !== undefined && 'faces' in storm ? storm.faces.map((face) => ({ face, type })) : [];
})
  .toSorted((a, b) => a.face - b.face)
  .map(({ type }) => type);

export function drawStorm(random: RandomSource, nodes: number, nodeTimeoutMs: number): Storm {
  const health: NodeState[] = Array.from({ length: nodes }, () => 'up');
  const inputs: TimedInput[] = [];
  const faults = 1 + below(random, 12);
  const losesFiles = chance(random, 15);
  let atUs = START_US + below(random, nodeTimeoutMs * 2000);
  for (let i = 0; i < faults; i++) {
    const input = drawFault(random, health, losesFiles);
    if (input !== null) inputs.push({ atUs, input });
    // Pick the gap before the next fault. The gaps vary, so that some faults come in bursts, some
    // before the previous failure is detected, and some after a failover has had time to finish.
    const scaleMs = pick(random, [10, 200, nodeTimeoutMs, nodeTimeoutMs * 2, nodeTimeoutMs * 4]);
    atUs += 1 + below(random, scaleMs * 1000);
  }
  const faultsEndUs = atUs + below(random, nodeTimeoutMs * 3000);
  for (const input of restoreAll(health)) inputs.push({ atUs: faultsEndUs, input });
  return { inputs, faultsEndUs };
}

/**
 * Adds disk and clock faults, which are all undone when the other faults end. They are opt-in and
 * use their own random stream, so that the runs of existing seeds do not change.
 */
export function addMachineFaults(random: RandomSource, storm: Storm, nodes: number): Storm {
  const drawn: TimedInput[] = [];
  const faults = 1 + below(random, 6);
  for (let i = 0; i < faults; i++) {
    const type = pick(random, WEIGHTED);
    const node = below(random, nodes);
    const { fields, undoneBy } = FAULT_ROWS[type];
    const atUs = START_US + below(random, storm.faultsEndUs - START_US);
    drawn.push({ atUs, input: made(type, { node, ...drawFields(random, fields, false) }) });
    if (undoneBy === undefined) continue;
    const input = made(undoneBy, { node });
    drawn.push({ atUs: atUs + below(random, storm.faultsEndUs - atUs), input });
    drawn.push({ atUs: storm.faultsEndUs, input });
  }
  const inputs = [...storm.inputs, ...drawn].toSorted((a, b) => a.atUs - b.atUs);
  return { ...storm, inputs };
}

const WEIGHTED: readonly FaultType[] = FAULT_TYPES.flatMap((type) => {
  const { storm } = FAULT_ROWS[type];
  return storm !== undefined && 'weight' in storm
    ? Array.from({ length: storm.weight }, () => type)
    : [];
});

/** Generates a random fault. Returns null if the chosen fault would have no effect now. */
function drawFault(
  random: RandomSource,
  health: NodeState[],
  losesFiles: boolean,
): FaultInput | null {
  const node = below(random, health.length);
  const state = health[node] as NodeState;
  if (state !== 'up' && chance(random, 60)) {
    const files = losesFiles && chance(random, 30) ? 'lost' : 'kept';
    health[node] = 'up';
    return undoing(state, node, files);
  }
  const type = pick(random, FACES);
  const { needs, leaves, fields } = FAULT_ROWS[type];
  if (needs === undefined) return drawLinkFault(random, type, health.length);
  const states: readonly NodeState[] = NEEDS[needs];
  if (!states.includes(state)) return null;
  health[node] = leaves ?? state;
  return made(type, { node, ...drawFields(random, fields, losesFiles) });
}

function drawLinkFault(random: RandomSource, type: FaultType, nodes: number): FaultInput | null {
  if (type === 'link.heal') return { type, fault: 'all' };
  if (nodes < 2) return null;
  const from: number[] = [];
  const to: number[] = [];
  const share = pick(random, [20, 35, 50]);
  for (let node = 0; node < nodes; node++) {
    if (chance(random, share)) from.push(node);
    else if (chance(random, 85)) to.push(node);
  }
  if (from.length === 0 || to.length === 0) return null;
  return made(type, { from, to, ...drawFields(random, FAULT_ROWS[type].fields, false) });
}

/**
 * Builds a fault input. The type assertion is safe because each field's value was generated
 * according to that field's definition in the fault table.
 */
function made(type: FaultType, fields: Readonly<Record<string, unknown>>): FaultInput {
  return { type, ...fields } as FaultInput;
}

/**
 * Generates random values for a fault's fields, except its target, as the fault table describes
 * them.
 */
function drawFields(
  random: RandomSource,
  fields: Readonly<Record<string, Field>>,
  losesFiles: boolean,
): Readonly<Record<string, unknown>> {
  const drawn: Record<string, unknown> = {};
  for (const [name, field] of Object.entries(fields)) {
    const value = drawField(random, field, losesFiles);
    if (value !== undefined) drawn[name] = value;
  }
  return drawn;
}

function drawField(random: RandomSource, field: Field, losesFiles: boolean): unknown {
  switch (field.is) {
    case 'whole':
      return field.isOptional ? undefined : pick(random, field.drawn);
    case 'flag':
      return chance(random, field.drawn);
    case 'choice':
      if (field.isOptional) return undefined;
      if (field.isRare && !losesFiles) return field.of[0];
      return field.of[chance(random, field.drawn) ? 1 : 0];
    case 'node':
    case 'group':
    case 'instances':
    case 'directives':
    case 'linkFault':
      return undefined;
    default:
      return unreachable(field);
  }
}

/** Returns the input that brings a killed, paused or powered-off node back up. */
function undoing(state: NodeState, node: number, files: 'kept' | 'lost'): FaultInput {
  const fault = FAULT_TYPES.map((type) => FAULT_ROWS[type]).find(
    ({ leaves, undoneBy }) => leaves === state && undoneBy !== undefined,
  );
  const type = fault?.undoneBy ?? 'node.restart';
  return made(type, type === 'node.restart' ? { node, files } : { node });
}

function restoreAll(health: readonly NodeState[]): FaultInput[] {
  const back = health.flatMap((state, node) =>
    state === 'up' ? [] : [undoing(state, node, 'kept')],
  );
  return [{ type: 'link.heal', fault: 'all' }, ...back];
}
