/**
 * A claim about a run, as data: a lesson waits for it, bets are judged by it, and a puzzle is solved when it holds.
 * Nodes are called by their names.
 */
import type { TraceKind } from '../Trace.ts';
import type { ClaimMetricName } from './metricNames.table.ts';

export type Claim =
  /** Something of the kind has happened. */
  | {
      readonly event: TraceKind;
      /** Name of the node whose event it is. */
      readonly node?: string;
      /** Facts that it must have; a node's name stands for its number. */
      readonly facts?: Readonly<Record<string, string | number>>;
      /** How many of them; absent = one. */
      readonly times?: number;
    }
  /** A console at this node, `*` = at any, was answered something that holds these words. */
  | { readonly reply: string; readonly like: string }
  /** Bounds are part of the range; a figure that is not known yet lies in none. */
  | { readonly figure: ClaimMetricName; readonly atLeast?: number; readonly atMost?: number }
  | { readonly all: readonly Claim[] }
  | { readonly any: readonly Claim[] }
  | { readonly not: Claim };
