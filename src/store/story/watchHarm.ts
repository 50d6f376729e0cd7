/**
 * Asks for a diagnosis when clients of the open run suffer, and once more whenever something was done or time has passed.
 * It is worked on beside the run, which goes on.
 */
import type { Diagnosis } from '../../protocol/Diagnosis.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import { askForTrials, canBeTried } from '../link/askForTrials.ts';
import { deedsOf, inputsOfBranch, runStore, type RunState } from '../run.ts';

/** A deed shows its effect by then, to clients and to whoever looks on. */
const SETTLED_US = 2_000_000;
/** A shorter one is no harm, but a moment in which nobody asked. */
const LASTING_US = 1_000_000;
/** Then the same run is another one. */
const AGAIN_US = 10_000_000;
/** A failover or a hand-over is looked after for so long: another one may follow. */
const LATELY_US = 30_000_000;
/** The share of errors among all answers: redirections and a slow one are no harm. */
const ERRORS_MAX = 0.05;

interface Asked {
  readonly deeds: string;
  readonly atUs: number;
}

let asked: (Asked & { readonly signs: string }) | null = null;
/** Since when clients have suffered without a break; null = they do not. */
let suffering: Asked | null = null;

/** @returns ends it */
export function watchHarm(): () => void {
  return runStore.subscribe((run, former) => {
    if (run.summary !== former.summary || run.transport !== former.transport) consider(run);
  });
}

function consider(run: RunState): void {
  const { summary, setup, diagnosis, transport } = run;
  const deeds = deedsOf(run);
  const { nowUs } = transport;
  const isOfNow = asked?.deeds === deeds && nowUs >= asked.atUs;
  if (!isOfNow) {
    asked = null;
    if (diagnosis !== null) runStore.setState({ diagnosis: null });
  }
  if (isOfNow && nowUs < (asked?.atUs ?? 0) + AGAIN_US) return;
  if (summary === null || setup === null || isLessonOpen(lessonStore.getState())) return;
  // A live world is tried as it is now, not as whoever looks back sees it.
  if (run.isLive && !transport.playing) return;
  const signs = signsOf(summary);
  if (isOfNow && asked?.signs === signs && isNothingToSay(diagnosis)) return;
  const inputs = inputsOfBranch();
  const lastUs = inputs.at(-1)?.atUs ?? 0;
  // A script or a link has more in store: nothing is said that could spoil it.
  if (lastUs + SETTLED_US > nowUs || transport.seeking) return;
  if (!isSuffering(summary)) {
    suffering = null;
    if (diagnosis !== null) runStore.setState({ diagnosis: null });
    return;
  }
  // A run that was just opened has answered nobody yet.
  if (suffering?.deeds !== deeds || suffering.atUs > nowUs) suffering = { deeds, atUs: nowUs };
  if (nowUs - suffering.atUs < LASTING_US) return;
  asked = { deeds, atUs: nowUs, signs };
  if (!canBeTried()) return;
  const own = asked;
  const hear = (known: Diagnosis): void => {
    // Partial results are shown as they arrive, unless an earlier search has already found more.
    const former = runStore.getState().diagnosis;
    const isWorse =
      former !== null && !known.isComplete && (former.isComplete || former.toTry > known.toTry);
    if (asked === own && !isWorse) runStore.setState({ diagnosis: known });
  };
  void askForTrials('diagnosis', hear);
}

/** As long as they stay the same, a run in which no harm was found is not tried again. */
function signsOf({ causes, ledger, clients, failovers }: RunSummary): string {
  const ids = causes.map(({ id }) => id);
  return [...ids, ledger.lost, clients.errors, failovers.length].join();
}

function isNothingToSay(diagnosis: Diagnosis | null): boolean {
  return (
    diagnosis?.isComplete === true && diagnosis.harm === null && diagnosis.repairs.length === 0
  );
}

/** Signs that come for nothing; whether they mean harm is found out by asking. */
function isSuffering(summary: RunSummary): boolean {
  const { clients, causes, ledger, nodeFaults, faults, failovers, handovers, nowUs } = summary;
  const { errorsPerSecond, okPerSecond, shardOk } = clients;
  return (
    (clients.clients > 0 && okPerSecond === 0) ||
    errorsPerSecond > okPerSecond * ERRORS_MAX ||
    shardOk.includes(0) ||
    causes.length > 0 ||
    ledger.lost > 0 ||
    nodeFaults.length + faults.length > 0 ||
    failovers.some(({ waitingFor, wonAtUs }) => waitingFor !== null || isLately(wonAtUs, nowUs)) ||
    handovers.some(({ wonAtUs, orderedAtUs }) => wonAtUs < 0 && isLately(orderedAtUs, nowUs))
  );
}

function isLately(atUs: number, nowUs: number): boolean {
  return atUs >= 0 && nowUs - atUs < LATELY_US;
}
