import { showFullTimeline } from '../../store/layout.ts';
import { isLessonOpen, lessonStore } from '../../store/lesson/lesson.ts';
import { toggleTimeoutSlider } from '../../store/timeoutSlider.ts';
import { lazyComponent, lazyPart } from '../../ui/lazy.tsx';
import type { Panel } from '../shared/panels/Panel.ts';
import type { RunSession } from '../../store/session/session.ts';

/** The timeline's code is loaded right after the first paint. */
export const Timeline = lazyComponent(() => import('./Timeline.tsx').then((part) => part.Timeline));

const camera = lazyPart(() => import('./camera.ts'));
const RANGES = ['failover', 'whole', 'live'] as const;

function hasTimeout(session: RunSession): boolean {
  const timeoutMs = session.state.summary?.settings.timeoutMs ?? null;
  return timeoutMs !== null && !isLessonOpen(lessonStore.get(session.workspace));
}

export const panel: Panel = {
  name: 'timeline',
  tab: 'Timeline',
  place: { at: 'bottom' },
  isTall: true,
  render: () => <Timeline />,
  commands: (t, session) => [
    { name: t('timeline.expand'), run: showFullTimeline },
    ...RANGES.map((mode) => ({
      name: t('timeline.rangeCommand', { range: t(`failover.mode_${mode}`) }),
      run: () => void camera.fetch().then(() => camera.now()?.chooseRange(session, mode)),
    })),
    ...(hasTimeout(session)
      ? [
          {
            name: t('timeline.changeTimeout'),
            keywords: 'cluster-node-timeout down-after-milliseconds',
            run: () => toggleTimeoutSlider(session, null),
          },
        ]
      : []),
  ],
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
