/**
 * Requests a diagnosis when clients of the open run show symptoms, and again after each action,
 * change of state or pause. The diagnosis is computed in the background while the run continues.
 */
import { failoversOf, handoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import { ongoingOutage } from '../../../analysis/runs/headline/downtime.ts';
import { isOut } from '../../../analysis/runs/headline/headlineNodes.ts';
import { situationKeyOf } from '../../../analysis/runs/headline/predictions.ts';
import { hasUnsafeState } from '../../../analysis/runs/headline/toneOf.ts';
import type { Diagnosis } from '../../../model/protocol/Diagnosis.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import { requestWhatIfs, canRunWhatIfs } from '../link/requestWhatIfs.ts';
import { factsOfNow } from '../nodeFacts.ts';
import { historyKeyOf, isInSlowMotion, type RunState } from '../run.ts';
import { isRemoved } from '../../../model/protocol/deployment.ts';
import { isAboutLoad } from '../../../analysis/runs/headline/isAboutLoad.ts';
import { guidedStore } from '../you/guided.ts';
import { recoverySearchStore } from './recoverySearch.ts';
import type { RunSession } from '../session/session.ts';
import { perRun } from '../session/scoped.ts';

/**
 * Time to wait after a user action before diagnosing, so that the action's effect is visible to
 * clients and to the user.
 */
const SETTLED_US = 2_000_000;
/**
 * Minimum duration of a symptom before it is diagnosed. A shorter symptom may just be a gap in
 * client traffic.
 */
const LASTING_US = 1_000_000;
/** The diagnosis is repeated after this time, because its figures drift while the run plays. */
const AGAIN_US = 10_000_000;
/** While the run plays, a change of state repeats the diagnosis at most this often. */
const CHANGED_US = 500_000;
/**
 * A change of state cancels at most this many diagnoses in a row. Otherwise none would finish while
 * masters keep failing over.
 */
const CANCELLED_MAX = 2;
/**
 * A failover, automatic or manual, counts as recent for this long, because another one may follow.
 */
const RECENT_US = 30_000_000;
/**
 * The tolerated ratio of errors to successful replies. Redirections and an occasional slow reply
 * are not a problem.
 */
const ERRORS_MAX = 0.05;

interface Asked {
  readonly historyKey: string;
  readonly atUs: number;
}

interface DiagnosisRequest extends Asked {
  readonly signs: string;
  /**
   * The failure causes that were active at any diagnosis request since the user's last action,
   * including this request.
   */
  readonly causes: ReadonlySet<string>;
  /** The number of unfinished diagnoses that were cancelled since the last one finished. */
  readonly cancelled: number;
  situationKey: string;
  isRunning: boolean;
}

const watchOf = perRun(() => ({
  asked: null as DiagnosisRequest | null,
  /** The start of the current uninterrupted period of symptoms, or null if there are none. */
  symptomPeriod: null as Asked | null,
}));

/** @returns a function that stops watching */
export function watchSymptoms(session: RunSession): () => void {
  // The page loads this module late, and a paused run sends no further updates.
  consider(session, session.state);
  const stops = [
    session.subscribe((run, previous) => {
      if (run.summary !== previous.summary || run.transport !== previous.transport)
        consider(session, run);
    }),
    guidedStore.subscribe(session, () => consider(session, session.state)),
    recoverySearchStore.subscribe(session, ({ isAwaited }, previous) => {
      if (isAwaited && !previous.isAwaited) consider(session, session.state);
    }),
  ];
  return () => stops.forEach((stop) => stop());
}

function consider(session: RunSession, run: RunState): void {
  const watch = watchOf(session);
  const { summary, setup, diagnosis, transport } = run;
  const historyKey = historyKeyOf(run);
  const { nowUs } = transport;
  if (watch.asked?.historyKey !== historyKey || nowUs < watch.asked.atUs) {
    watch.asked = null;
    if (diagnosis !== null) session.setState({ diagnosis: null });
  }
  if (watch.asked !== null && !isDue(session, watch.asked, run) && !hasNewLiveCause(session, run))
    return;
  if (summary === null || setup === null || isLessonOpen(lessonStore.get(session.workspace)))
    return;
  // A bridge server's simulation can be diagnosed only in its current state, so skip the diagnosis
  // while the page shows an earlier time.
  if (run.isLive && !transport.playing) return;
  // The headline offers no remedy during slow motion, and the animation needs the CPU.
  if (isInSlowMotion(run)) return;
  // In the first minute and the loss replay, only the Heal button has a prediction.
  const { lesson, replay } = guidedStore.get(session);
  if (replay !== null || (lesson !== null && lesson.step.moves[0]?.kind !== 'heal')) return;
  const signs = symptomsKeyOf(summary);
  const { isAwaited } = recoverySearchStore.get(session);
  if (!isAwaited && watch.asked?.signs === signs && hasNoFindings(diagnosis)) return;
  const inputs = session.inputs;
  const lastUs = inputs.at(-1)?.atUs ?? 0;
  // Wait until all inputs scheduled by a script or link have taken effect, so that the diagnosis
  // does not reveal them in advance.
  // In a paused run, the last action never settles, and a button that waits for that would never appear.
  const settledUs = lastUs + (isAwaited && !transport.playing ? 0 : SETTLED_US);
  if (settledUs > nowUs || transport.seeking) return;
  if (isAwaited) return request(session, historyKey, nowUs, summary);
  if (!hasSymptoms(session, summary)) {
    watch.symptomPeriod = null;
    if (diagnosis !== null) session.setState({ diagnosis: null });
    return;
  }
  // Require the symptoms to persist, because a newly opened run has not served any requests yet.
  if (watch.symptomPeriod?.historyKey !== historyKey || watch.symptomPeriod.atUs > nowUs)
    watch.symptomPeriod = { historyKey, atUs: nowUs };
  const isCertain = !transport.playing && hasActiveFault(session, summary);
  if (isCertain || nowUs - watch.symptomPeriod.atUs >= LASTING_US)
    request(session, historyKey, nowUs, summary);
}

/** Whether to replace a request for the same history. A new request cancels a running one. */
function isDue(
  session: RunSession,
  last: DiagnosisRequest,
  { summary, transport }: RunState,
): boolean {
  const ageUs = transport.nowUs - last.atUs;
  if (ageUs === 0 || summary === null) return false;
  if (!transport.playing || (!last.isRunning && ageUs >= AGAIN_US)) return true;
  if (ageUs < CHANGED_US || (last.isRunning && last.cancelled >= CANCELLED_MAX)) return false;
  return last.situationKey !== situationKeyOf({ summary, nodes: factsOfNow(session) });
}

function request(session: RunSession, historyKey: string, atUs: number, summary: RunSummary): void {
  const watch = watchOf(session);
  const own: DiagnosisRequest = {
    historyKey,
    atUs,
    signs: symptomsKeyOf(summary),
    causes: new Set([...(watch.asked?.causes ?? []), ...summary.causes.map(({ id }) => id)]),
    cancelled: watch.asked?.isRunning === true ? watch.asked.cancelled + 1 : 0,
    situationKey: situationKeyOf({ summary, nodes: factsOfNow(session) }),
    isRunning: canRunWhatIfs(session),
  };
  watch.asked = own;
  if (!own.isRunning) return;
  const onDiagnosis = (known: Diagnosis): void => {
    // Show partial diagnosis results as they arrive, unless the diagnosis on screen is about the
    // same symptom and is already more complete.
    const previous = session.state.diagnosis;
    const isWorse =
      previous !== null &&
      previous.symptom?.kind === known.symptom?.kind &&
      !known.isComplete &&
      (previous.isComplete || previous.toTry > known.toTry);
    if (watch.asked !== own || isWorse) return;
    own.situationKey = known.situationKey;
    if (known.isComplete) own.isRunning = false;
    session.setState({ diagnosis: known });
    // The run may have moved on meanwhile, and a paused run sends no further updates.
    if (known.isComplete) consider(session, session.state);
  };
  recoverySearchStore.set(session, { hasFailed: false });
  void requestWhatIfs(session, 'diagnosis', onDiagnosis).then(({ ok }) => {
    own.isRunning = false;
    if (!ok && watch.asked === own) recoverySearchStore.set(session, { hasFailed: true });
  });
}

/**
 * Whether a bridge server's simulation has a problem that no diagnosis has covered yet. A real
 * client can cause one, for example with CONFIG SET, without any user action on the page.
 */
function hasNewLiveCause(session: RunSession, { isLive, summary }: RunState): boolean {
  return (
    isLive &&
    (summary?.causes.some(({ id }) => watchOf(session).asked?.causes.has(id) !== true) ?? false)
  );
}

/**
 * Returns a fingerprint of the symptoms. A run that was found healthy is not diagnosed again until
 * the fingerprint changes.
 */
function symptomsKeyOf({ causes, ledger, clients, episodes, versions }: RunSummary): string {
  const ids = [...causes, ...(versions?.risks ?? [])].map(({ id }) => id);
  return [...ids, ledger.lost, clients.errors, failoversOf({ episodes }).length].join();
}

function hasNoFindings(diagnosis: Diagnosis | null): boolean {
  return (
    diagnosis?.isComplete === true && diagnosis.symptom === null && diagnosis.repairs.length === 0
  );
}

/**
 * A cheap check for possible symptoms. The diagnosis determines whether there is a real problem.
 */
function hasSymptoms(session: RunSession, summary: RunSummary): boolean {
  const { clients, causes, ledger, nowUs } = summary;
  const failovers = failoversOf(summary);
  const handovers = handoversOf(summary);
  const { errorsPerSecond, okPerSecond, shardOk } = clients;
  if (summary.deployment.stage !== 'inService') return false;
  if (hasOnlyLoadSymptoms(session, summary)) return false;
  return (
    ongoingOutage(summary.availability) !== null ||
    hasUnsafeState(summary) ||
    hasActiveFault(session, summary) ||
    (clients.clients > 0 && okPerSecond === 0) ||
    errorsPerSecond > okPerSecond * ERRORS_MAX ||
    shardOk.includes(0) ||
    causes.length > 0 ||
    ledger.lost > 0 ||
    failovers.some(({ waitingFor, wonAtUs }) => waitingFor !== null || isRecent(wonAtUs, nowUs)) ||
    handovers.some(({ wonAtUs, orderedAtUs }) => wonAtUs < 0 && isRecent(orderedAtUs, nowUs))
  );
}

/** The workload's problems have their own remedies, whose tests do not replay the run. */
function hasOnlyLoadSymptoms(session: RunSession, summary: RunSummary): boolean {
  const { causes, clients, ledger } = summary;
  if (!isAboutLoad(summary) || hasUnsafeState(summary) || hasActiveFault(session, summary))
    return false;
  return ledger.lost === 0 && causes.every(({ id }) => id === 'outOfMemory' && clients.clients > 0);
}

/** The diagnosis predicts the effect of undoing a fault, even if the fault has no symptom. */
function hasActiveFault(session: RunSession, { nodeFaults, faults, nodes }: RunSummary): boolean {
  return (
    nodeFaults.length + faults.length > 0 ||
    factsOfNow(session).some(({ state }, node) => isOut(state) && !isRemoved(nodes[node]))
  );
}

function isRecent(atUs: number, nowUs: number): boolean {
  return atUs >= 0 && nowUs - atUs < RECENT_US;
}
