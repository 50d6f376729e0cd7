import { lazyPart } from '../../ui/lazy.tsx';

/**
 * Drawing code that is needed only once something happens. It is loaded right after the first
 * paint.
 */
export const laterMarks = lazyPart(() => import('./eventMarks.ts'));
