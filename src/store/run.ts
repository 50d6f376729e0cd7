/** The run as the page knows it: what was opened, what the host said last, and how it ended. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { hasSlots } from '../protocol/deployment.ts';
import type { Diagnosis } from '../protocol/Diagnosis.ts';
import type {
  BranchCard,
  CrashReport,
  TransportState,
  RequestError,
} from '../protocol/messages.ts';
import type { SharedNote } from '../protocol/RunOutcome.ts';
import type { RunSetup } from '../protocol/RunSetup.ts';
import type { RunSummary } from '../protocol/Summary.ts';
import type { Survey } from '../protocol/Survey.ts';
import type { TimedInput } from '../protocol/WorldInput.ts';

export interface RunState {
  /** `loading` until a run is open; `crashed` after an engine assert; `lost` when the worker itself died. */
  readonly phase: 'loading' | 'running' | 'crashed' | 'lost';
  readonly engineVersion: number;
  /** The page is attached to a bridge's world: it can look back, but not pause, slow or branch it. */
  readonly isLive: boolean;
  readonly setup: RunSetup | null;
  readonly summary: RunSummary | null;
  readonly transport: TransportState;
  readonly branches: readonly BranchCard[];
  readonly crash: CrashReport | null;
  /** Why the link in the address bar could not be opened. */
  readonly linkError: RequestError | null;
  /** The note of a shared run about itself, until it is read; null = the run began here. */
  readonly sharedNote: SharedNote | null;
  /** The title that the sender of the link gave it. */
  readonly sharedTitle: string | null;
  /** The diagnosis, as far as it is known; null = nothing was found to be wrong. */
  readonly diagnosis: Diagnosis | null;
  /** What would come of each loss, as far as it is known; null = nobody has asked since the last deed. */
  readonly survey: Survey | 'asked' | null;
  /** Counts opened runs: a change means that everything drawn belongs to another world. */
  readonly generation: number;
}

const STOPPED: TransportState = {
  playing: false,
  speed: 1,
  nowUs: 0,
  headUs: 0,
  pace: 0,
  behind: false,
  branch: 0,
  seeking: false,
  legsLeft: 0,
};

export const runStore = createStore<RunState>()(() => ({
  phase: 'loading',
  engineVersion: 0,
  isLive: false,
  setup: null,
  summary: null,
  transport: STOPPED,
  branches: [],
  crash: null,
  linkError: null,
  sharedNote: null,
  sharedTitle: null,
  diagnosis: null,
  survey: null,
  generation: 0,
}));

/** Everything done in this branch, and what a script has in store for it. */
export function inputsOfBranch(): readonly TimedInput[] {
  const { branches, transport } = runStore.getState();
  return branches.find(({ id }) => id === transport.branch)?.inputs ?? [];
}

/** Another one as soon as anything more was done: what was found out about the run before may not hold any more. */
export function deedsOf({ generation, branches, transport }: RunState): string {
  const counts = branches.map(({ inputs }) => inputs.length).join('+');
  return `${generation}/${transport.branch}/${counts}`;
}

export function useRun<T>(select: (state: RunState) => T): T {
  return useStore(runStore, select);
}

/** Servers without Cluster know no slots, gossip or elections: the page does not speak of them then. */
export function isClusterRun({ setup }: Pick<RunState, 'setup'>): boolean {
  return setup === null || hasSlots(setup);
}
