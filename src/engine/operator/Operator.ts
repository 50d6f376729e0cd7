/** A program at work on a console, as plain data: what it has heard, and what those who watch are told of it. */
import type { AnswerCounts, SlotTransfer } from '../../protocol/SlotMigration.ts';
import type { World } from '../kernel/World.ts';
import type { Answer } from './Program.ts';

export interface Operator {
  readonly console: number;
  readonly argv: readonly string[];
  /** The answers that the program has had; copies of a world share the list and know how much of it is theirs. */
  answers: { shared: Answer[]; count: number };
  /** Its connections, in the order in which they were opened: rows; -1 = closed. */
  readonly lines: number[];
  /** The event that it waits for: an answer on the line of this number, or one of the others. */
  waitsFor: number | 'time' | 'typing';
  /** Typed and not read yet. */
  readonly typed: string[];
  /** Told to stop: it hears nothing until it may go on. */
  isStopped: boolean;
  /** An answer that came meanwhile: the program waits for one thing at a time. */
  unheard: { readonly answer: Answer } | null;
  readonly startedAtUs: number;
  /** The workload's clients until then. */
  readonly countsBefore: AnswerCounts;
  transfers: readonly SlotTransfer[];
}

/** The last program that set out to move slots, when it is over. */
export interface FormerOperator {
  readonly console: number;
  readonly argv: readonly string[];
  readonly startedAtUs: number;
  readonly endedAtUs: number;
  readonly transfers: readonly SlotTransfer[];
  readonly answers: AnswerCounts;
}

declare module '../clients/ClientsState.ts' {
  interface ClientsState {
    /** Absent until somebody starts one. */
    operators?: Operator[];
    formerOperator?: FormerOperator;
  }
}

export function createOperator(world: World, console: number, argv: readonly string[]): Operator {
  return {
    console,
    argv,
    answers: { shared: [], count: 0 },
    lines: [],
    waitsFor: 'time',
    typed: [],
    isStopped: false,
    unheard: null,
    startedAtUs: world.nowUs,
    countsBefore: answersSince(world),
    transfers: [],
  };
}

export function operatorOf(world: World, console: number): Operator | undefined {
  return world.clients.operators?.find((one) => one.console === console);
}

/** Answers to the workload's clients, all in all or since these counts. */
export function answersSince(
  { clients }: World,
  before: AnswerCounts = { ok: 0, moved: 0, ask: 0, errors: 0 },
): AnswerCounts {
  const { ok, moved, ask, errors } = clients.metrics;
  return {
    ok: ok - before.ok,
    moved: moved - before.moved,
    ask: ask - before.ask,
    errors: errors - before.errors,
  };
}

/** Takes it off the list; if it moved slots, those who watch still want to know how far it came. */
export function forgetOperator(world: World, operator: Operator): void {
  const { clients, nowUs } = world;
  clients.operators = clients.operators?.filter((one) => one !== operator) ?? [];
  const { console, argv, startedAtUs, transfers, countsBefore } = operator;
  if (transfers.length === 0) return;
  const answers = answersSince(world, countsBefore);
  clients.formerOperator = { console, argv, startedAtUs, endedAtUs: nowUs, transfers, answers };
}
