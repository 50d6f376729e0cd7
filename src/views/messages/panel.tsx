import { showCentreTab } from '../../store/layout.ts';
import { lazyComponent } from '../../ui/lazy.tsx';
import type { Panel } from '../Panel.ts';
import { filterMessages, MESSAGE_GROUPS } from './messageFilter.ts';

const Messages = lazyComponent(() => import('./Messages.tsx').then((part) => part.Messages));

export const panel: Panel = {
  name: 'messages',
  tab: 'Messages',
  place: { at: 'centre', key: '6' },
  render: () => <Messages />,
  wants: { packets: true },
  hasControls: true,
  commands: (t) =>
    MESSAGE_GROUPS.map((group) => ({
      name: `${t('messages.tab')}: ${t(`messages.kind_${group}`)}`,
      run: () => {
        filterMessages({ group, node: null });
        showCentreTab('messages');
      },
    })),
  keys: (t) => ({
    title: t('messages.keys'),
    rows: [
      ['↑ ↓', t('messages.key_walk')],
      ['Enter', t('messages.key_go')],
    ],
  }),
};
