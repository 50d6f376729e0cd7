import { showTraffic } from '../../../store/layout.ts';
import { isLessonOpen, lessonStore } from '../../../store/lesson/lesson.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Panel } from '../../shared/panels/Panel.ts';

const Traffic = lazyComponent(() => import('./Traffic.tsx').then((part) => part.Traffic));

export const panel: Panel = {
  name: 'traffic',
  tab: 'Traffic',
  place: { at: 'inspector' },
  hasControls: true,
  render: () => <Traffic />,
  commands: (t) =>
    isLessonOpen(lessonStore.getState()) ? [] : [{ name: t('traffic.open'), run: showTraffic }],
};
