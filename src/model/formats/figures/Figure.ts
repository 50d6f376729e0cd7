import type { LocalizedText } from '../../protocol/LocalizedText.ts';
import type { Lesson } from '../lessons/Lesson.ts';

/** A short lesson that plays by itself. It takes each step's example action, and asks no question. */
export interface Figure {
  readonly name: string;
  readonly setting: FigureSetting | null;
  /** One lesson for each value of the setting, or a single one. */
  readonly lessons: readonly [Lesson, ...Lesson[]];
  /** The index of the step at which the figure opens. */
  readonly firstStep: number;
  /** A few words for each step from `firstStep` on, which name it in the progress bar. */
  readonly labels: readonly (LocalizedText | null)[];
  /** Replaces `labels` if the values' lessons have different steps. */
  readonly labelsByValue?: readonly Figure['labels'][];
}

/** A figure's one control. */
export interface FigureSetting {
  readonly label: LocalizedText;
  readonly values: readonly LocalizedText[];
  /** The index of the value with which the figure opens. */
  readonly initial: number;
}
