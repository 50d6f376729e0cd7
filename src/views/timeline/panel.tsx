import { lazyComponent } from '../../ui/lazy.tsx';
import type { Panel } from '../panels/Panel.ts';

const Timeline = lazyComponent(() => import('./Timeline.tsx').then((part) => part.Timeline));

export const panel: Panel = {
  name: 'timeline',
  tab: 'Lanes and events',
  place: { at: 'bottom', dock: 'lanes', size: { minSize: 320 } },
  render: () => <Timeline />,
  keys: (t) => ({
    title: t('help.timelineKeys'),
    rows: [
      ['← →', t('help.key_cursor')],
      ['W S', t('help.key_zoom')],
      ['A D', t('help.key_pan')],
      ['PgUp PgDn', t('help.key_event')],
      ['[ ]', t('help.key_cause')],
      ['Enter', t('help.key_seek')],
      ['F', t('timeline.follow')],
    ],
  }),
};
