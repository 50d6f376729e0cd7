/**
 * Keeps the runs that this tab has shown, so that Back, Forward and a reload restore all their
 * branches and the time at which the user left them. A link holds only one branch.
 *
 * A history entry holds just the ID of its run, because a page cannot update an entry after Back
 * has left it. The runs are kept in memory and, if they fit, in the tab's session storage.
 */
import type { BranchTree } from '../../model/protocol/messages.ts';
import type { RunSetup } from '../../model/protocol/RunSetup.ts';
import type { RunState } from './run.ts';
import { runClock } from './time/runClock.ts';
import { guidedStore, type FirstMinutePosition } from './you/guided.ts';
import type { Workspace } from './session/session.ts';

interface Visit extends Pick<RunState, 'engineVersion' | 'sharedNote' | 'sharedTitle'> {
  readonly run: BranchTree & { readonly setup: RunSetup };
  /** Absent if the run replays no failed test. */
  readonly test?: Pick<RunState, 'testFailure' | 'isTestNoteOpen'>;
  /** Absent unless the user is following one write. */
  readonly firstMinute?: FirstMinutePosition;
}

const PREFIX = 'slotscope.visit.';
/** Browsers keep at most this many history entries for a tab. */
const VISITS_MAX = 100;
/** A larger run is kept only in memory, because a site gets about five million characters. */
const STORED_CHARS_MAX = 2_000_000;

/** The runs by ID, least recently saved first. */
const visits = new Map<string, Visit>();

/** Returns an ID that is unique across reloads. Later IDs sort after earlier ones. */
export function newVisitId(): string {
  return `${Date.now().toString(36)}-${crypto.getRandomValues(new Uint32Array(1)).join('')}`;
}

/** Saves the open run as the page currently shows it, or else as it showed an earlier state. */
export function saveOpenVisit(workspace: Workspace, state?: RunState): void {
  const run = state ?? workspace.session.state;
  const { branches, transport } = run;
  if ((state === undefined && workspace.isReplacingRun) || branches.length === 0) return;
  const { branch } = transport;
  const { nowUs, headUs } = state?.transport ?? runClock(workspace.session);
  const current = branches.map((one) =>
    one.id === branch ? { ...one, headUs: Math.max(one.headUs, headUs) } : one,
  );
  saveVisit(workspace, { branches: current, branch, atUs: nowUs }, run);
}

/** Saves the open run with the given branches and position. */
export function saveVisit(
  workspace: Workspace,
  tree: BranchTree,
  run = workspace.session.state,
): void {
  const { phase, visitId, setup, engineVersion, sharedNote, sharedTitle } = run;
  if (phase !== 'running' || setup === null) return;
  const { testFailure, isTestNoteOpen } = run;
  const test = testFailure && { test: { testFailure, isTestNoteOpen } };
  const firstMinute = guidedStore.get(workspace.session).position;
  const notes = { sharedNote, sharedTitle, ...test, ...(firstMinute && { firstMinute }) };
  putVisit(visitId, { run: { ...tree, setup }, engineVersion, ...notes });
}

export function putVisit(visitId: string, visit: Visit): void {
  visits.delete(visitId);
  visits.set(visitId, visit);
  for (const id of [...visits.keys()].slice(0, -VISITS_MAX)) visits.delete(id);
  try {
    store(PREFIX + visitId, JSON.stringify(visit));
  } catch {
    // Session storage is disabled, so a reload opens the link in the address bar.
  }
}

/** @returns null if the run is no longer kept, or if another version of the engine simulated it */
export function findVisit(workspace: Workspace, id: string): Visit | null {
  const visit = visits.get(id) ?? readStored(PREFIX + id);
  return visit?.engineVersion === workspace.session.state.engineVersion ? visit : null;
}

function readStored(key: string): Visit | null {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null') as Visit | null;
  } catch {
    return null;
  }
}

/** Stores a run, and removes the oldest runs if there is no room for it. */
function store(key: string, text: string): void {
  sessionStorage.removeItem(key);
  if (text.length > STORED_CHARS_MAX) return;
  const older = Object.keys(sessionStorage).filter((one) => one.startsWith(PREFIX));
  for (const oldest of older.toSorted()) {
    if (tryToStore(key, text)) return;
    sessionStorage.removeItem(oldest);
  }
  tryToStore(key, text);
}

function tryToStore(key: string, text: string): boolean {
  try {
    sessionStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}
