/** The two guides that take over the headline. Their code is loaded when one of them starts. */
import type { LossStory } from '../../../analysis/runs/headline/planLossStory.ts';
import type {
  Round,
  FirstMinuteStep,
} from '../../../content/lessons/firstMinute/FirstMinuteStep.ts';
import type { FreshStart } from '../../../content/lessons/firstMinute/freshStart.ts';
import { createRunStore } from '../session/scoped.ts';

/** The position in *Follow one write*. The lesson's step is derived from it and the run's state. */
export interface FirstMinutePosition {
  readonly round: Round;
  readonly start: FreshStart;
  /** The branches with lower IDs hold the user's own run and the earlier rounds. */
  readonly branch: number;
}

interface GuidedState {
  /** The present step of the first minute, or null if that lesson is not running. */
  readonly lesson: (FirstMinutePosition & { readonly step: FirstMinuteStep }) | null;
  /** It is known before the step is, so a visit that is saved in between keeps the lesson. */
  readonly position: FirstMinutePosition | null;
  /** Whether a button of the lesson is still taking effect. */
  readonly isBusy: boolean;
  /** Whether the lesson has been started in this run. */
  readonly hasStarted: boolean;
  /** The lost write that is being replayed. */
  readonly replay: LossStory | null;
}

export const guidedStore = createRunStore<GuidedState>(() => ({
  lesson: null,
  position: null,
  isBusy: false,
  hasStarted: false,
  replay: null,
}));
