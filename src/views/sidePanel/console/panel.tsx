import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Panel } from '../../shared/panels/Panel.ts';

const ConsoleView = lazyComponent(() =>
  import('./ConsoleView.tsx').then((part) => part.ConsoleView),
);

export const panel: Panel = {
  name: 'console',
  tab: 'redis-cli',
  place: {
    at: 'right',
    dock: 'console',
    size: { defaultSize: '38%', minSize: 72, collapsible: true },
    resize: (t) => t('app.resizeConsole'),
  },
  render: () => <ConsoleView />,
};
