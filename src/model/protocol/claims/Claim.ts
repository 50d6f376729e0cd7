/**
 * A claim is a condition on a run, expressed as data. Lessons use claims to wait for events, to
 * score predictions and to check that a puzzle is solved. Nodes are identified by name.
 */
import type { TraceKind } from '../Trace.ts';
import type { ClaimMetricName } from './metricNames.ts';

/** Both bounds are inclusive. */
export interface Bounds {
  readonly atLeast?: number;
  readonly atMost?: number;
}

export type Claim =
  /** A trace event of this kind has occurred. */
  | {
      readonly event: TraceKind;
      /** Name of the node that must have emitted the event. */
      readonly node?: string;
      /**
       * Field values that the event must have. A node is given by its name instead of its index.
       */
      readonly facts?: Readonly<Record<string, string | number>>;
      /** Required number of such events. Defaults to one. */
      readonly times?: number;
    }
  /**
   * A console connected to this node (`*` for any node) received a reply that contains this text.
   * With bounds, the value that follows the text must be a number within them.
   */
  | ({ readonly reply: string; readonly like: string } & Bounds)
  /** A metric is within the bounds. False while the metric is unknown. */
  | ({ readonly metric: ClaimMetricName } & Bounds)
  /** An acknowledged write that was typed as this command, such as `SET name Grace`, is lost. */
  | { readonly lostWrite: string }
  /** The nested claim is true if the events and outages before this second of the run are ignored. */
  | { readonly holds: Claim; readonly sinceS: number }
  | { readonly all: readonly Claim[] }
  | { readonly any: readonly Claim[] }
  | { readonly not: Claim };
