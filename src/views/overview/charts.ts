/** The three charts. Their code comes right after the first picture, into boxes that already have their size. */
import { later } from '../../ui/later.tsx';

export const StateCharts = later(() =>
  import('./StateCharts.tsx').then((part) => part.StateCharts),
);
export const FailoverTimeline = later(() =>
  import('../failover/FailoverTimeline.tsx').then((part) => part.FailoverTimeline),
);
