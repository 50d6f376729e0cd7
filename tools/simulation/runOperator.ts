/** Somebody who operates a simulated cluster with `redis-cli --cluster`, for random runs, experiments and benchmarks. */
import { giveInput, type World } from '../../src/engine/index.ts';

export interface Shift {
  /** Which terminal it is typed in. */
  readonly console: number;
  readonly limitUs: number;
  /** Lets time pass, a little each time. */
  readonly advance: () => void;
}

/** The question that `--cluster-yes` does not answer: redis-cli wants to hear it from a person. */
const QUESTION = "(type 'yes' to accept): ";

/**
 * Types what follows `redis-cli --cluster` and waits; whatever it asks is answered by yes.
 *
 * @returns all that it printed; null = it was not over by then
 */
export function runOperator(
  world: World,
  line: string,
  { console, limitUs, advance }: Shift,
): string | null {
  const before = world.trace.replies.length;
  const argv = ['redis-cli', '--cluster', ...line.split(' ')];
  giveInput(world, { type: 'console.command', console, node: 0, argv, follow: false });
  const untilUs = world.nowUs + limitUs;
  const said = () => world.trace.replies.slice(before).map(({ reply }) => reply);
  const isOver = (): boolean => said().some(({ kind }) => kind === 'ended');
  let answers = 0;
  while (!isOver() && world.nowUs < untilUs) {
    advance();
    if (said().filter(({ text }) => text.endsWith(QUESTION)).length === answers) continue;
    answers++;
    giveInput(world, { type: 'console.command', console, node: 0, argv: ['yes'], follow: false });
  }
  if (!isOver()) return null;
  return said()
    .map(({ text }) => text)
    .join('');
}

/** `ip:port` at which a node was started. */
export function placeOf({ processes, hosts }: World, node: number): string {
  const process = processes[node];
  return `${hosts[process?.host ?? -1]?.ip}:${process?.port}`;
}

/** The ID that a node answers to; empty = it is down. */
export function idOf({ servers, bus }: World, node: number): string {
  return bus.identities[servers[node]?.cluster?.myself ?? -1]?.id ?? '';
}
