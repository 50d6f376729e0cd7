/** What would come of losing each node, machine and site: each was lost once, in a copy of the run. */
import type { Future } from './Diagnosis.ts';
import type { NodeIndex } from './WorldInput.ts';

/** Processes that can end together. */
export interface Place {
  /** A `node` is killed; a `machine` and a `site` lose their power. */
  readonly kind: 'node' | 'machine' | 'site';
  /** The machine's address, the site's number from 1; empty for a node. */
  readonly name: string;
  readonly nodes: readonly NodeIndex[];
  /** Those of them that are masters now. */
  readonly masters: readonly NodeIndex[];
}

export interface Risk extends Future {
  readonly place: Place;
  /** Slots that are not served in the end. */
  readonly unserved: number;
}

export interface Survey {
  /** The moment from which the copies go on: later than it was asked for, where replicas still had to copy. */
  readonly atUs: number;
  /** How long each was watched: longer than a failover takes with these time-outs. */
  readonly watchedUs: number;
  /** False = writes fail as it is: nothing was tried. */
  readonly isServed: boolean;
  readonly masters: number;
  /** The worst first. */
  readonly risks: readonly Risk[];
  /** Places to try in all, and those that are left out because the cluster is too large for all. */
  readonly toTry: number;
  readonly untried: number;
  readonly isComplete: boolean;
}
