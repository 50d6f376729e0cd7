/** Decides how much of the story line is given to what trials have found out. */
import type { Diagnosis, SymptomKind, Trial } from '../../protocol/Diagnosis.ts';
import type { Risk, Survey } from '../../protocol/Survey.ts';
import type { Offer } from './offers.ts';
import type { StoryCode } from './StoryCode.ts';

/** Harms that go on until somebody acts. Lost writes and a replaced master are over, and a replica harms no client. */
const ACUTE: ReadonlySet<SymptomKind> = new Set(['unserved', 'restless', 'flapping', 'abandoned']);

/** Failovers that are under way, or cannot be: their stories say why nobody serves. */
const TOLD: ReadonlySet<StoryCode | null> = new Set<StoryCode>([
  'noMajority',
  'apart',
  'noReplica',
  'alone',
  'neverCopied',
  'barred',
  'barredReplica',
  'costly',
  'serverDown',
  'copiedDown',
  'emptyHeir',
  'slotlessDown',
]);

/** There is a harm that does not pass by itself: the column *Why* has something to show. */
export function isLasting(diagnosis: Diagnosis | null): boolean {
  return diagnosis !== null && diagnosis.harm !== null && diagnosis.passesAfterUs < 0;
}

/** Then only what was tried against the harm is offered. */
export function needsRemedy(diagnosis: Diagnosis | null): boolean {
  const kind = diagnosis?.harm?.kind;
  return isLasting(diagnosis) && kind !== undefined && ACUTE.has(kind);
}

/** Whether the sentence is that of the trials, too. */
export function isToldByTrials(diagnosis: Diagnosis | null, code: StoryCode | null): boolean {
  return needsRemedy(diagnosis) && diagnosis?.cause !== null && !TOLD.has(code);
}

/** The trial in which just this was done. */
export function trialOf({ deed, node }: Offer, { trials, repairs }: Diagnosis): Trial | undefined {
  return [...repairs, ...trials].find(({ remedy }) => {
    if (remedy.kind === 'healLinks') return deed === 'heal';
    if (remedy.kind === 'restart')
      return deed === 'restart' && remedy.nodes.join() === String(node);
    const isOfNode = remedy.kind === 'undo' && 'node' in remedy.input && remedy.input.node === node;
    return isOfNode && remedy.input.type.endsWith(`.${deed}`);
  });
}

/** The worst loss after which some slots stay without service; null = none is known. */
export function warningOf(survey: Survey | 'asked' | null): Risk | null {
  if (survey === null || survey === 'asked' || !survey.isComplete) return null;
  return survey.risks.find(({ unserved }) => unserved > 0) ?? null;
}
