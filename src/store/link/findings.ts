/** Passes what trials have found out on to whoever asked last, from whichever host works on them. */
import type { WallEvents } from '../../protocol/messages.ts';

export type Finding = 'diagnosis' | 'survey';
export type Hearers = { [K in Finding]: (known: WallEvents[K]) => void };

export const hearers: Hearers = { diagnosis: () => {}, survey: () => {} };

export const FINDINGS: Hearers = {
  diagnosis: (known) => hearers.diagnosis(known),
  survey: (known) => hearers.survey(known),
};
