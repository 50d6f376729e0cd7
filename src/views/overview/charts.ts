/**
 * The Overview's charts and sliders. Their code is loaded right after the first paint, and their
 * containers are already sized so that the layout does not shift.
 */
import { lazyComponent } from '../../ui/lazy.tsx';

export const StateCharts = lazyComponent(() =>
  import('./StateCharts.tsx').then((part) => part.StateCharts),
);
export const Sliders = lazyComponent(() => import('./Sliders.tsx').then((part) => part.Sliders));
