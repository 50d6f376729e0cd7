/**
 * A diagnosis: what is wrong, why, and what helps, found out in copies of the run, each with something left out or done
 * besides. Codes and numbers; the page words them.
 */
import type { ProgramCause } from './causes/causes.table.ts';
import type { TraceEvent } from './Trace.ts';
import type { NodeIndex, WorldInput } from './WorldInput.ts';

export type SymptomKind =
  /** Writes to some slots, or to the master that clients use, are refused or not answered. */
  | 'unserved'
  /** All slots are served, and a program is answered the same error over and over. */
  | 'refused'
  /** One master after the other is replaced, though nobody does anything. */
  | 'restless'
  /** A replica loses its link to the master and finds it, again and again. */
  | 'flapping'
  /** A replica was told to take over from its master, and the hand-over was given up. */
  | 'abandoned'
  /** A slot was left half-way between two masters. */
  | 'open'
  /** A master has lost its last replica, and gets none although another master has several. */
  | 'orphaned'
  /** More acknowledged writes are lost than an ordinary failover loses. */
  | 'lost'
  /** The same number of acknowledged writes is at risk. */
  | 'atRisk'
  /** A master lost its place although it never died. */
  | 'replaced'
  /** Replicas that run and copy nobody. */
  | 'uncopied';

export interface Symptom {
  readonly kind: SymptomKind;
  /** Slots, writes, masters, replicas; times within half a minute; of an open slot its number. */
  readonly amount: number;
  /** First word of the answer that most of the failing clients get; empty = nothing at all. */
  readonly answer: string;
  /** The master that was replaced, the replica that it is about, or the node that refuses; -1 = nobody in particular. */
  readonly node: NodeIndex;
}

/** Settings that are compared with how long an answer takes. */
export type PatienceSetting = 'cluster-node-timeout' | 'down-after-milliseconds';

/** Something without which there would be no harm. */
export type Element =
  /** Done once, or the same to several nodes at about the same time. */
  | { readonly kind: 'deed'; readonly atUs: number; readonly inputs: readonly WorldInput[] }
  /** Nodes were started again with an empty directory, or at another address. */
  | {
      readonly kind: 'withoutFiles' | 'atNewAddress';
      readonly atUs: number;
      readonly nodes: readonly NodeIndex[];
    }
  /** Clients have an address written down. */
  | { readonly kind: 'fixedAddress' }
  | { readonly kind: 'setting'; readonly name: string; readonly value: string }
  /** Some nodes have these directives and others lack them. */
  | { readonly kind: 'unlike'; readonly names: readonly string[] }
  | {
      readonly kind: 'impatience';
      readonly setting: PatienceSetting;
      readonly valueMs: number;
      readonly answerMs: number;
    }
  /** A program does not act on this error of this node. */
  | {
      readonly kind: 'program';
      readonly id: ProgramCause;
      readonly node: NodeIndex;
      readonly error: string;
    }
  /** Not there; with it the same would have done no harm. */
  | { readonly kind: 'lacking'; readonly what: 'replica' | 'master' | 'sentinel' }
  | { readonly kind: 'unset'; readonly name: string; readonly value: string };

export interface Cause {
  /** The elements that a sentence names; several = only together. */
  readonly named: readonly Element[];
  /** All that it took, the oldest first. */
  readonly chain: readonly Element[];
}

/** A thing that could be done now. */
export type Remedy =
  | { readonly kind: 'wait' }
  | { readonly kind: 'restart'; readonly nodes: readonly NodeIndex[] }
  /** Faults end: a node goes on, a disk is free again, the network heals. */
  | { readonly kind: 'undo'; readonly input: WorldInput }
  | { readonly kind: 'healLinks' }
  | { readonly kind: 'undoAll' }
  /** CONFIG SET, or SENTINEL SET, at every node that has it. */
  | { readonly kind: 'set'; readonly name: string; readonly value: string }
  /** Directives that some nodes have are set at all. */
  | { readonly kind: 'alike'; readonly names: readonly string[] }
  /** A command at one node, or the same at several. */
  | { readonly kind: 'command'; readonly line: string; readonly nodes: readonly NodeIndex[] }
  /** REPLICAOF NO ONE, and the other replicas follow it. */
  | { readonly kind: 'promote'; readonly node: NodeIndex }
  /** Every node hears where all others are. */
  | { readonly kind: 'meet'; readonly node: NodeIndex }
  /** Nodes that have forgotten each other become a cluster again; these share the slots. */
  | { readonly kind: 'form'; readonly nodes: readonly NodeIndex[] }
  | { readonly kind: 'askForAddress' };

/** How long a remedy is watched, µs. */
export const WATCHED_US = 30_000_000;

/** What became of a copy of the run to which these inputs were given. */
export interface Future {
  readonly inputs: readonly WorldInput[];
  /** µs until everything was served, and went on to be; -1 = it was not. */
  readonly servedAfterUs: number;
  /** Stretches in which it was not served, [from, to] in µs from now. */
  readonly outages: readonly (readonly [number, number])[];
  /** Acknowledged writes that were not lost before and are lost in the end. */
  readonly costs: number;
  /** Acknowledged writes that are at risk in the end, and how many more that is than were at risk before. */
  readonly atRisk: number;
  readonly endangers: number;
  /** Its trace, for the timeline; null where that is too long to send. */
  readonly events: readonly TraceEvent[] | null;
}

export interface Trial extends Future {
  readonly remedy: Remedy;
  /** Whether the harm ended. */
  readonly helps: boolean;
  /** Acknowledged writes that are lost in the end, including its costs; and writes at risk that it made safe again. */
  readonly lost: number;
  readonly brings: number;
  /** A node's answer to a command that it refused; empty = none did. */
  readonly refusal: string;
}

/** The same writes, sent to one node of a copy. */
export interface ProgramTrial {
  readonly node: NodeIndex;
  /** By a client in cluster mode. */
  readonly follows: boolean;
  readonly sent: number;
  readonly answered: number;
}

export interface Diagnosis {
  /** The moment of the run that was looked at. */
  readonly atUs: number;
  /** Null: clients get what they ask for. */
  readonly harm: Symptom | null;
  /** µs from then until it is over by itself; -1 = it lasts. */
  readonly passesAfterUs: number;
  /** Null while it is looked for, or when no single thing prevents the harm. */
  readonly cause: Cause | null;
  /** The best first; what did not help is last. */
  readonly trials: readonly Trial[];
  /** Where no harm lasts: what comes of undoing the faults that are in force. */
  readonly repairs: readonly Trial[];
  /** For a program that is refused: first as it asks now, then in other ways. */
  readonly asked: readonly ProgramTrial[];
  /** Remedies to try in all, and those that are left out because the cluster is too large for all. */
  readonly toTry: number;
  readonly untried: number;
  readonly isComplete: boolean;
}
