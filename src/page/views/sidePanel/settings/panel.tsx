import { showSettings } from '../../../store/layout.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Panel } from '../../shared/panels/Panel.ts';
import { isLessonOpen, lessonStore } from '../../../store/lesson/lesson.ts';

const Settings = lazyComponent(() => import('./Settings.tsx').then((part) => part.Settings));

export const panel: Panel = {
  name: 'settings',
  tab: 'Settings',
  place: { at: 'inspector' },
  isTall: true,
  hasControls: true,
  render: () => <Settings />,
  commands: (t, { workspace }) =>
    isLessonOpen(lessonStore.get(workspace))
      ? []
      : [{ name: t('settings.open'), run: showSettings }],
};
