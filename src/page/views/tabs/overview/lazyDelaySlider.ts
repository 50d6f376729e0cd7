/** The slider loads right after the first paint. Its room is reserved, so nothing moves. */
import { lazyComponent } from '../../../ui/lazy.tsx';

export const DelaySlider = lazyComponent(() =>
  import('./DelaySlider.tsx').then((part) => part.DelaySlider),
);
