import { showTraffic, showWorkbench } from '../../../store/layout.ts';
import { isLessonOpen, lessonStore } from '../../../store/lesson/lesson.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Panel } from '../../shared/panels/Panel.ts';

const ClientsPanel = lazyComponent(() =>
  import('./ClientsPanel.tsx').then((part) => part.ClientsPanel),
);

export const panel: Panel = {
  name: 'traffic',
  tab: 'Traffic',
  place: { at: 'inspector' },
  hasControls: true,
  render: () => <ClientsPanel />,
  commands: (t, session) =>
    isLessonOpen(lessonStore.get(session.workspace))
      ? []
      : [
          { name: t('traffic.open'), run: showTraffic },
          ...(session.state.isLive
            ? []
            : [{ name: t('program.open'), run: () => showWorkbench(session, 'application') }]),
        ],
};
