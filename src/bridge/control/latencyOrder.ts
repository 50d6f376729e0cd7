/** LATENCY between two groups: one fault for a pair, replaced when it is set anew. */
import type { RespReply } from '../../engine/RespReader.ts';
import { LATENCY_US_MAX } from '../../protocol/Outside.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import { Refusal, type ControlContext, type Sides } from './ControlContext.ts';
import { OK } from './Order.ts';

const LATENCY_MS_MAX = LATENCY_US_MAX / 1_000;

/** Whole µs of a text in ms. */
export function wholeLatency(text: string | undefined): number {
  const ms = /^\d{1,6}(\.\d{1,3})?$/.test(text ?? '') ? Number(text) : NaN;
  if (ms <= LATENCY_MS_MAX) return Math.round(ms * 1_000);
  throw new Refusal(`latency must be a number of ms from 0 to ${LATENCY_MS_MAX}, not '${text}'`);
}

export function slowInput(
  context: ControlContext,
  { from, to, clients }: Sides,
  addedUs: number,
): RespReply {
  if (to.length > 0) replace(context, from, to, { type: 'link.slow', from, to, addedUs });
  if (clients) replace(context, from, [], { type: 'outside.slow', nodes: from, addedUs });
  return OK;
}

function replace(
  context: ControlContext,
  from: readonly number[],
  to: readonly number[],
  input: Extract<WorldInput, { type: 'link.slow' | 'outside.slow' }>,
): void {
  context.act((world) => {
    const former = world
      .faults()
      .filter(
        (fault) =>
          fault.kind === 'slow' && isSameGroup(fault.from, from) && isSameGroup(fault.to, to),
      );
    for (const { id } of former) world.give({ type: 'link.heal', fault: id });
    if (input.addedUs === 0) return;
    const given = world.give(input);
    if (!given.ok) throw new Refusal(given.error.text);
  });
}

export function isSameGroup(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((node) => b.includes(node));
}
