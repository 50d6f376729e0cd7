/** The three charts. Their code comes right after the first picture, into boxes that already have their size. */
import { lazyComponent } from '../../ui/lazy.tsx';

export const StateCharts = lazyComponent(() =>
  import('./StateCharts.tsx').then((part) => part.StateCharts),
);
export const FailoverTimeline = lazyComponent(() =>
  import('../failover/FailoverTimeline.tsx').then((part) => part.FailoverTimeline),
);
