import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Panel } from '../../shared/panels/Panel.ts';

const Messages = lazyComponent(() => import('./Messages.tsx').then((part) => part.Messages));

export const panel: Panel = {
  name: 'messages',
  tab: 'Messages',
  place: { at: 'centre', key: '6', isInMenu: true },
  render: () => <Messages />,
  isTall: true,
  hasControls: true,
  keys: (t) => ({
    title: t('messages.keys'),
    rows: [
      ['↑ ↓', t('messages.key_walk')],
      ['[ ]', t('messages.key_cause')],
    ],
  }),
};
