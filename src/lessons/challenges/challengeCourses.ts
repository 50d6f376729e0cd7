/** The built-in challenges, in three levels. */
import type { Course } from '../../formats/lessons/Lesson.ts';
import { STOP_THE_CLUSTER } from './break/stopTheCluster.ts';

export const CHALLENGE_COURSES: readonly Course[] = [
  { name: 'break', title: { en: 'Break it', zh: '制造故障' }, lessons: [STOP_THE_CLUSTER] },
];
