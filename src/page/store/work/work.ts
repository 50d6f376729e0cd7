/** The one store of the user's work: program drafts, homework, and the progress in exercises. */
import { guardLeaving } from '../guardLeaving.ts';
import { browserStorage } from '../remembered.ts';
import { workStatusStore } from './workStatus.ts';
import { WorkStore } from './WorkStore.ts';

export const work: WorkStore = new WorkStore(browserStorage, () =>
  workStatusStore.setState(({ revision }) => ({
    revision: revision + 1,
    isAtRisk: work.hasUnsaved,
  })),
);

export function readWorkText(key: string): string {
  const found = work.read(key);
  return typeof found === 'string' ? found : '';
}

if ('addEventListener' in globalThis) {
  addEventListener('storage', (event) => work.receive(event));
  // A page in the back/forward cache may have missed events.
  addEventListener('pageshow', ({ persisted }) => persisted && work.flush());
  workStatusStore.subscribe(({ isAtRisk }) => guardLeaving('work', isAtRisk));
}
