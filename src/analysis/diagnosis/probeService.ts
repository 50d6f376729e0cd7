/**
 * Finds out which slots currently accept writes. It sends probe writes in a separate copy of the
 * simulation, using one key to represent each group of slots.
 */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import type { Engine, EngineWorld } from '../../engine/Engine.ts';
import { NO_WORKLOAD } from '../../protocol/RunSetup.ts';
import { Sandbox, type Steps } from '../Sandbox.ts';

export interface Service {
  /** Number of slots that do not accept writes. */
  readonly unserved: number;
  /**
   * The first word of the most common error reply to the probe writes, such as `CLUSTERDOWN`, or
   * empty if the probes got no reply.
   */
  readonly answer: string;
}

interface Probe {
  readonly group: number;
  /**
   * The result of the probe write: `OK`, the first word of an error reply, an empty string for a
   * broken connection, or null if there is no reply yet.
   */
  word: string | null;
}

/**
 * The probe timeout. It is longer than the time that a client needs to follow a redirection and get
 * a reply.
 */
const TIMEOUT_US = 2_500_000;
const CHECK_US = 20_000;
/**
 * The first of the console IDs reserved for probes, so that their replies cannot be confused with
 * other replies.
 */
export const FIRST_CONSOLE = 1_000;

/**
 * Returns a copy of the simulation with the workload turned off, so that only probes reach the
 * servers.
 */
export function withoutWorkload(engine: Engine, world: EngineWorld): Sandbox {
  const sandbox = Sandbox.ofWorld(engine, world);
  sandbox.apply({ type: 'workload.set', workload: NO_WORKLOAD });
  return sandbox;
}

export function* probeService(engine: Engine, world: EngineWorld): Steps<Service> {
  const groups = engine.observers.slotGroups(world);
  const sandbox = withoutWorkload(engine, world);
  const probes: Probe[] = [];
  for (const [group, { key, entries }] of groups.entries())
    for (const node of entries) {
      const console = FIRST_CONSOLE + probes.push({ group, word: null }) - 1;
      sandbox.apply({
        type: 'console.command',
        console,
        node,
        argv: ['SET', key, 'x'],
        follow: true,
      });
    }
  const isAnswered = (): boolean => {
    for (const { console, kind, text } of sandbox.takeReplies()) {
      const probe = probes[console - FIRST_CONSOLE];
      if (probe === undefined || kind === 'redirect') continue;
      probe.word = kind === 'reply' ? 'OK' : kind === 'error' ? firstWord(text) : '';
    }
    return probes.every(({ word }) => word !== null);
  };
  yield* sandbox.runUntil(isAnswered, CHECK_US, TIMEOUT_US);
  return serviceOf(
    groups.map(({ slots }) => slots.length),
    probes,
  );
}

/**
 * Returns the first word of a reply, such as `CLUSTERDOWN` for `(error) CLUSTERDOWN The cluster is
 * down`.
 */
export function firstWord(text: string): string {
  return text.replace('(error) ', '').split(' ', 1)[0] ?? '';
}

function serviceOf(groupSizes: readonly number[], probes: readonly Probe[]): Service {
  const refused = new Map<string, number>();
  let unserved = groupSizes.length === 0 ? SLOT_COUNT : 0;
  for (const [group, slots] of groupSizes.entries()) {
    const own = probes.filter((probe) => probe.group === group);
    if (own.some(({ word }) => word === 'OK')) continue;
    const word = own.find((probe) => probe.word !== null)?.word ?? '';
    refused.set(word, (refused.get(word) ?? 0) + slots);
    unserved += slots;
  }
  const [answer = ''] = [...refused].toSorted((a, b) => b[1] - a[1])[0] ?? [];
  return { unserved, answer };
}
