import type { Panel } from '../../shared/panels/Panel.ts';
import { Overview } from './Overview.tsx';
import { SUBJECTS } from '../../../../analysis/runs/headline/showsLoad.ts';
import { isLessonOpen, lessonStore } from '../../../store/lesson/lesson.ts';
import { chooseSubject } from '../../../store/subject.ts';

export const panel: Panel = {
  name: 'overview',
  tab: 'Overview',
  place: { at: 'centre', key: '1' },
  render: () => <Overview />,
  commands: (t, { workspace }) =>
    (isLessonOpen(lessonStore.get(workspace)) ? [] : SUBJECTS).map((subject) => ({
      name: t(`overview.subject_${subject}`),
      run: () => chooseSubject(subject),
    })),
  keys: (t) => ({
    title: t('large.keys'),
    rows: [
      ['← →', t('large.keyNext')],
      ['Shift →', t('large.keyNeighbour')],
    ],
  }),
  hasControls: true,
};
