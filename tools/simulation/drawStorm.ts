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
import { below, chance, pick, type Dice } from './Dice.ts';

/**
 * Earliest time of a fault, in µs. By then the cluster is healthy and serving, after the 2 s delay
 * that a newly started master waits.
 */
const START_US = 3_000_000;

export interface Storm {
  readonly inputs: readonly TimedInput[];
  readonly calmAtUs: number;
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

export function drawStorm(dice: Dice, nodes: number, nodeTimeoutMs: number): Storm {
  const health: NodeState[] = Array.from({ length: nodes }, () => 'up');
  const inputs: TimedInput[] = [];
  const faults = 1 + below(dice, 12);
  const losesFiles = chance(dice, 15);
  let atUs = START_US + below(dice, nodeTimeoutMs * 2000);
  for (let i = 0; i < faults; i++) {
    const input = drawFault(dice, health, losesFiles);
    if (input !== null) inputs.push({ atUs, input });
    // Pick the gap before the next fault, mixing bursts, gaps shorter than failure detection, and
    // gaps long enough for a failover.
    const scaleMs = pick(dice, [10, 200, nodeTimeoutMs, nodeTimeoutMs * 2, nodeTimeoutMs * 4]);
    atUs += 1 + below(dice, scaleMs * 1000);
  }
  const calmAtUs = atUs + below(dice, nodeTimeoutMs * 3000);
  for (const input of calm(health)) inputs.push({ atUs: calmAtUs, input });
  return { inputs, calmAtUs };
}

/**
 * Adds disk and clock faults, which are all undone when the other faults end. They are opt-in and
 * use their own random stream, so that the runs of existing seeds do not change.
 */
export function addMachineFaults(dice: Dice, storm: Storm, nodes: number): Storm {
  const drawn: TimedInput[] = [];
  const faults = 1 + below(dice, 6);
  for (let i = 0; i < faults; i++) {
    const type = pick(dice, WEIGHTED);
    const node = below(dice, nodes);
    const { fields, undoneBy } = FAULT_ROWS[type];
    const atUs = START_US + below(dice, storm.calmAtUs - START_US);
    drawn.push({ atUs, input: made(type, { node, ...drawFields(dice, fields, false) }) });
    if (undoneBy === undefined) continue;
    const input = made(undoneBy, { node });
    drawn.push({ atUs: atUs + below(dice, storm.calmAtUs - atUs), input });
    drawn.push({ atUs: storm.calmAtUs, input });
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
function drawFault(dice: Dice, health: NodeState[], losesFiles: boolean): FaultInput | null {
  const node = below(dice, health.length);
  const state = health[node] as NodeState;
  if (state !== 'up' && chance(dice, 60)) {
    const files = losesFiles && chance(dice, 30) ? 'lost' : 'kept';
    health[node] = 'up';
    return undoing(state, node, files);
  }
  const type = pick(dice, FACES);
  const { needs, leaves, fields } = FAULT_ROWS[type];
  if (needs === undefined) return drawLinkFault(dice, type, health.length);
  const states: readonly NodeState[] = NEEDS[needs];
  if (!states.includes(state)) return null;
  health[node] = leaves ?? state;
  return made(type, { node, ...drawFields(dice, fields, losesFiles) });
}

function drawLinkFault(dice: Dice, type: FaultType, nodes: number): FaultInput | null {
  if (type === 'link.heal') return { type, fault: 'all' };
  if (nodes < 2) return null;
  const from: number[] = [];
  const to: number[] = [];
  const share = pick(dice, [20, 35, 50]);
  for (let node = 0; node < nodes; node++) {
    if (chance(dice, share)) from.push(node);
    else if (chance(dice, 85)) to.push(node);
  }
  if (from.length === 0 || to.length === 0) return null;
  return made(type, { from, to, ...drawFields(dice, FAULT_ROWS[type].fields, false) });
}

/**
 * Builds a fault input. The cast is safe because each field was generated from its type in the
 * fault table.
 */
function made(type: FaultType, fields: Readonly<Record<string, unknown>>): FaultInput {
  return { type, ...fields } as FaultInput;
}

/**
 * Generates random values for a fault's fields, except its target, as the fault table describes
 * them.
 */
function drawFields(
  dice: Dice,
  fields: Readonly<Record<string, Field>>,
  losesFiles: boolean,
): Readonly<Record<string, unknown>> {
  const drawn: Record<string, unknown> = {};
  for (const [name, field] of Object.entries(fields)) {
    const value = drawField(dice, field, losesFiles);
    if (value !== undefined) drawn[name] = value;
  }
  return drawn;
}

function drawField(dice: Dice, field: Field, losesFiles: boolean): unknown {
  switch (field.is) {
    case 'whole':
      return field.isOptional ? undefined : pick(dice, field.drawn);
    case 'flag':
      return chance(dice, field.drawn);
    case 'choice':
      if (field.isOptional) return undefined;
      if (field.isRare && !losesFiles) return field.of[0];
      return field.of[chance(dice, field.drawn) ? 1 : 0];
    case 'node':
    case 'group':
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

function calm(health: readonly NodeState[]): FaultInput[] {
  const back = health.flatMap((state, node) =>
    state === 'up' ? [] : [undoing(state, node, 'kept')],
  );
  return [{ type: 'link.heal', fault: 'all' }, ...back];
}
