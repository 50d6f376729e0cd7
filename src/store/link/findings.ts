/**
 * Routes the results of what-if simulations to the latest requester, whichever host computes them.
 */
import type { WallEvents } from '../../protocol/messages.ts';

export type Finding = 'diagnosis' | 'survey';
export type Hearers = { [K in Finding]: (known: WallEvents[K]) => void };

export const hearers: Hearers = { diagnosis: () => {}, survey: () => {} };

export const FINDINGS: Hearers = {
  diagnosis: (known) => hearers.diagnosis(known),
  survey: (known) => hearers.survey(known),
};
