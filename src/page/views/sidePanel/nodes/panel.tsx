import type { Panel } from '../../shared/panels/Panel.ts';
import { showNodeList } from '../../../store/layout.ts';
import { hasLessonLayout, lessonStore } from '../../../store/lesson/lesson.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { BySize } from '../../shared/largeCluster/BySize.tsx';
import { NodeList } from './NodeList.tsx';

const LargeNodeList = lazyComponent(() =>
  import('./LargeNodeList.tsx').then((part) => part.LargeNodeList),
);

export const panel: Panel = {
  name: 'shards',
  tab: 'Nodes',
  place: { at: 'inspector' },
  commands: (t, { workspace }) =>
    hasLessonLayout(lessonStore.get(workspace))
      ? []
      : [{ name: t('help.paletteShow', { name: t('shards.tab') }), run: showNodeList }],
  render: () => <BySize few={<NodeList />} cluster={<LargeNodeList />} />,
};
