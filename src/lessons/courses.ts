/** All lessons, in display order. */
import { CHALLENGE_COURSES } from './challenges/challengeCourses.ts';
import { DELAY } from './cluster/delay.ts';
import { MOVING } from './cluster/moving.ts';
import { RANKS } from './cluster/ranks.ts';
import { SPLIT_VOTE } from './cluster/splitVote.ts';
import { SLOTS } from './cluster/slots.ts';
import { FORMING_A_CLUSTER } from './cluster/formingACluster.ts';
import { REPLICA_TAKEOVER } from './failover/replicaTakeover.ts';
import { CUT_OFF } from './failover/cutOff.ts';
import { HOW_MANY } from './failover/howMany.ts';
import { ONE_SERVER } from './failover/oneServer.ts';
import { NODE_TIMEOUT } from './failover/nodeTimeout.ts';
import { TAKEOVER } from './failover/takeover.ts';
import { GOSSIP } from './large/gossip.ts';
import { RACK } from './large/rack.ts';
import type { Course, Lesson } from '../formats/lessons/Lesson.ts';
import { MYTHS_LESSON } from './myths/myths.ts';
import { ADDRESS } from './operating/address.ts';
import { ROLLOUT } from './operating/rollout.ts';
import { SWITCH_OVER } from './operating/switchOver.ts';
import { UPGRADE } from './operating/upgrade.ts';
import { OWN_COURSES } from './ownCourses.ts';
import { HURRY } from './persistence/hurry.ts';
import { LOG } from './persistence/log.ts';
import { SNAPSHOT } from './persistence/snapshot.ts';
import { LAST_WRITES } from './replication/lastWrites.ts';
import { NEWCOMER } from './replication/newcomer.ts';
import { PLAIN } from './replication/plain.ts';
import { RETURNER } from './replication/returner.ts';
import { QUORUM } from './sentinel/quorum.ts';
import { WHO_DECIDES } from './sentinel/whoDecides.ts';
import { LIBRARY } from './stories/library.ts';
import { ONE_KEY } from './stories/oneKey.ts';
import { PAYMENT } from './stories/payment.ts';
import { TICKETS } from './stories/tickets.ts';
import { SAME_FAILURE } from './servers/sameFailure.ts';
import { ATOMIC_MIGRATION } from './servers/atomicMigration.ts';

export const COURSES: readonly Course[] = [
  ...OWN_COURSES,
  {
    name: 'failover',
    title: { en: 'How Redis fails over', zh: 'Redis 故障转移原理' },
    lessons: [ONE_SERVER, TAKEOVER, NODE_TIMEOUT, HOW_MANY, CUT_OFF, REPLICA_TAKEOVER],
  },
  {
    name: 'replication',
    title: { en: 'Replication', zh: '主从复制' },
    lessons: [PLAIN, NEWCOMER, RETURNER, LAST_WRITES],
  },
  { name: 'sentinel', title: { en: 'Sentinel', zh: '哨兵' }, lessons: [WHO_DECIDES, QUORUM] },
  {
    name: 'cluster',
    title: { en: 'Cluster', zh: '集群' },
    lessons: [SLOTS, FORMING_A_CLUSTER, DELAY, RANKS, SPLIT_VOTE, MOVING],
  },
  { name: 'large', title: { en: 'Large clusters', zh: '大集群' }, lessons: [GOSSIP, RACK] },
  {
    name: 'persistence',
    title: { en: 'Persistence', zh: '持久化' },
    lessons: [HURRY, SNAPSHOT, LOG],
  },
  {
    name: 'operating',
    title: { en: 'Operations and clients', zh: '运维与客户端' },
    lessons: [SWITCH_OVER, ROLLOUT, UPGRADE, ADDRESS],
  },
  {
    name: 'servers',
    title: { en: 'Redis and Valkey', zh: 'Redis 与 Valkey' },
    lessons: [SAME_FAILURE, ATOMIC_MIGRATION],
  },
  {
    name: 'stories',
    title: { en: 'Case studies', zh: '案例' },
    lessons: [TICKETS, PAYMENT, ONE_KEY, LIBRARY],
  },
  { name: 'myths', title: { en: 'Myths', zh: '常见误解' }, lessons: [MYTHS_LESSON] },
  ...CHALLENGE_COURSES,
];

/** The lessons and the challenges. */
export const EXERCISES: readonly Lesson[] = COURSES.flatMap(({ lessons }) => lessons);
export const LESSONS = EXERCISES.filter(({ challenge }) => challenge === undefined);
export const CHALLENGES = EXERCISES.filter(({ challenge }) => challenge !== undefined);

/** Returns a lesson's course and its 1-based position there, or null for a user-supplied lesson. */
export function coursePositionOf(lesson: Lesson): { course: Course; at: number } | null {
  const course = COURSES.find(({ lessons }) => lessons.includes(lesson));
  return course === undefined ? null : { course, at: course.lessons.indexOf(lesson) + 1 };
}

/**
 * Returns the lesson that follows the named one. If that lesson starts a new course, the course is
 * returned too.
 */
export function lessonAfter(name: string): { lesson: Lesson; begins: Course | null } | null {
  const lesson = EXERCISES[EXERCISES.findIndex((one) => one.name === name) + 1];
  if (lesson === undefined) return null;
  return { lesson, begins: COURSES.find(({ lessons }) => lessons[0] === lesson) ?? null };
}
