/**
 * Decides which parts of the status headline (its text and its suggested actions) come from the
 * diagnosis.
 */
import type { Diagnosis, Remedy, SymptomKind, RemedyResult } from '../../protocol/Diagnosis.ts';
import type { DomainFailure, ResilienceReport } from '../../protocol/ResilienceReport.ts';
import type { NodeIndex, WorldInput } from '../../protocol/WorldInput.ts';
import type { Headline } from './headline.ts';
import type { Suggestion } from './suggestions.ts';
import type { HeadlineCode } from './HeadlineCode.ts';

/**
 * Symptoms that persist until an operator acts. Lost writes and a replaced master are excluded
 * because they are past events. A broken replica is excluded because it does not affect clients.
 */
const ACUTE: ReadonlySet<SymptomKind> = new Set([
  'unserved',
  'restless',
  'flapping',
  'abandoned',
  'divided',
]);

/** Headlines for running or blocked failovers, which already explain the outage. */
const SELF_EXPLANATORY: ReadonlySet<HeadlineCode | null> = new Set<HeadlineCode>([
  'noMajority',
  'apart',
  'noReplica',
  'alone',
  'neverSynced',
  'barred',
  'noEligibleReplica',
  'costly',
  'serverDown',
  'downWithReplica',
  'downWithoutReplica',
  'slotlessDown',
  'replicationCycle',
  'sentinelsDisagree',
  'saturated',
  'handoverTimedOut',
]);

/**
 * Whether there is a symptom that will not end on its own, so that the diagnosis panel has
 * something to show.
 */
export function isLasting(diagnosis: Diagnosis | null): boolean {
  return diagnosis !== null && diagnosis.symptom !== null && diagnosis.passesAfterUs < 0;
}

/**
 * Whether the symptom requires an operator to act. If so, the headline suggests only remedies that
 * were tried in what-if simulations.
 */
export function needsRemedy(diagnosis: Diagnosis | null): boolean {
  const kind = diagnosis?.symptom?.kind;
  return isLasting(diagnosis) && kind !== undefined && ACUTE.has(kind);
}

/**
 * Returns the remedy to recommend, or null if there is none. A remedy that loses data is never
 * recommended. While the search is running, neither is one that leaves writes at risk, because a
 * later result may save them.
 */
export function recommendedRemedy({ trials, isComplete }: Diagnosis): RemedyResult | null {
  const [best] = trials;
  if (best?.helps !== true || !best.keepsData) return null;
  return isComplete || best.atRisk === 0 ? best : null;
}

/** Whether the search has finished, and every remedy that helped loses data or leaves it at risk. */
export function hasOnlyLossyRemedies({ trials, isComplete }: Diagnosis): boolean {
  const helpful = trials.filter(({ helps }) => helps);
  return isComplete && helpful.length > 0 && helpful.every(({ keepsData }) => !keepsData);
}

/** Whether the headline's text, and not only its suggested actions, comes from the diagnosis. */
export function isHeadlineFromDiagnosis(
  diagnosis: Diagnosis | null,
  code: HeadlineCode | null,
): boolean {
  return needsRemedy(diagnosis) && diagnosis?.cause !== null && !SELF_EXPLANATORY.has(code);
}

/** The suggested actions that undo a fault, with the input that each of them gives. */
const REPAIR_INPUTS: Partial<Record<Suggestion['action'], WorldInput['type']>> = {
  restart: 'node.restart',
  resume: 'node.resume',
  powerOn: 'host.powerOn',
  heal: 'link.heal',
};

export function isRepair({ action }: Suggestion): boolean {
  return action in REPAIR_INPUTS;
}

/**
 * Returns the result of the what-if simulation that applied a repair to exactly these nodes, or
 * undefined if there was none.
 */
export function trialOf(
  action: Suggestion['action'],
  nodes: readonly NodeIndex[],
  { trials, repairs }: Diagnosis,
): RemedyResult | undefined {
  return [...repairs, ...trials].find(
    ({ remedy, inputs, secondStep }) =>
      remedy.kind !== 'restartAs' &&
      secondStep === undefined &&
      inputs.length === Math.max(1, nodes.length) &&
      inputs.every(
        (input) =>
          input.type === REPAIR_INPUTS[action] &&
          (!('node' in input) || nodes.includes(input.node)),
      ),
  );
}

export interface TestedOffers {
  /** The remedy to recommend, if the run has a problem that needs one. */
  readonly best: RemedyResult | null;
  /** The tested repairs other than `best`. `offer` is null if the headline did not propose it. */
  readonly repairs: readonly { readonly offer: Suggestion | null; readonly trial: RemedyResult }[];
  /** The proposed repairs that must not be shown yet. */
  readonly pending: readonly Suggestion[];
}

const REPAIR_KINDS: ReadonlySet<Remedy['kind']> = new Set(['restart', 'undo', 'healLinks']);

/**
 * Matches the headline's proposed repairs with the diagnosis. If the finished diagnosis has tested
 * none of them, its own best repair takes their place.
 */
export function testedOffers(
  { offers, hazards, versionWarnings }: Pick<Headline, 'offers' | 'hazards' | 'versionWarnings'>,
  diagnosis: Diagnosis | null,
): TestedOffers {
  const proposed = offers.filter(isRepair);
  if (diagnosis === null) return { best: null, repairs: [], pending: proposed };
  const isNeeded = needsRemedy(diagnosis) || (isLasting(diagnosis) && hazards.length > 0);
  const recommended = isNeeded ? recommendedRemedy(diagnosis) : null;
  const best =
    recommended === null || recommended.remedy.kind === 'wait'
      ? versionFix(versionWarnings, diagnosis)
      : recommended;
  const all = proposed.map((offer) => ({
    offer,
    trial: trialOf(offer.action, offer.node < 0 ? [] : [offer.node], diagnosis),
  }));
  const tested = all.flatMap(({ offer, trial }) => (trial ? [{ offer, trial }] : []));
  const untested = all.flatMap(({ offer, trial }) => (trial ? [] : [offer]));
  const { isComplete, repairs, trials } = diagnosis;
  const isReplaced = isComplete && best === null && tested.length === 0 && untested.length > 0;
  const other = [...repairs, ...trials].find(({ remedy }) => REPAIR_KINDS.has(remedy.kind));
  return {
    best,
    repairs:
      isReplaced && other
        ? [{ offer: null, trial: other }]
        : tested.filter(({ trial }) => trial !== best),
    pending: isComplete ? [] : untested,
  };
}

/** Returns the best restart that ended a version warning without loss, if its nodes still have one. */
function versionFix(
  warnings: Headline['versionWarnings'],
  { trials, repairs }: Diagnosis,
): RemedyResult | null {
  const isWarned = (node: NodeIndex): boolean => warnings.some(({ nodes }) => nodes.includes(node));
  const isFix = ({ remedy, helps, keepsData }: RemedyResult): boolean =>
    helps && keepsData && remedy.kind === 'restartAs' && remedy.nodes.some(isWarned);
  return [...trials, ...repairs].find(isFix) ?? null;
}

/** Returns the worst single failure that leaves slots unserved, or null if none is known. */
export function warningOf(report: ResilienceReport | 'asked' | null): DomainFailure | null {
  if (report === null || report === 'asked' || !report.isComplete) return null;
  return [...report.risks, ...report.counted].find(({ unserved }) => unserved > 0) ?? null;
}
