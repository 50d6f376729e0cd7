import { laterPart } from '../../ui/later.tsx';

/**
 * Drawing code that is needed only once something happens. It is loaded right after the first
 * paint.
 */
export const laterMarks = laterPart(() => import('./eventMarks.ts'));
