import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { drawingOf, shownAt } from '../../../model/formats/lessons/stepParts.ts';
import type { FrameSections } from '../../store/link/subscriptions.ts';

const CARDS = { beliefs: true, packets: true, typed: true, isSmooth: true };

/** The data that the pictures of all steps of a figure need. */
export function sectionsOf(figure: Lesson): FrameSections {
  const drawings = figure.steps.map((_, at) => drawingOf(shownAt(figure, at)));
  return {
    ...CARDS,
    ...(drawings.includes('mesh') && { gossipOf: -1 }),
    ...(drawings.includes('backlog') && { replicasOf: -1 }),
    ...(drawings.includes('migration') && { migrationOf: -1 }),
  };
}
