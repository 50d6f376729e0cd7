import { lazyPart } from '../../../ui/lazy.tsx';

/**
 * Drawing code for faults, failovers and Sentinels. It is loaded right after the first paint, which
 * does not need it.
 */
export const laterMarks = lazyPart(() => import('./eventMarks.ts'));
