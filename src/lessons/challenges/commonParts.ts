/** The workload, the goals and the allowed actions that several built-in challenges share. */
import type { ActionGoal } from '../../formats/lessons/Challenge.ts';
import type { LessonWorld } from '../../formats/lessons/Lesson.ts';

/** The workload is light, because a class table replays every student's run. */
export const WRITES: NonNullable<LessonWorld['workload']> = {
  clients: 2,
  ratePerSecond: 30,
  readPercent: 0,
  keySpace: 1_000,
};

/** Every incident allows the same actions, so that the list does not reveal its cause. */
export const REPAIRS: readonly string[] = [
  'node.kill',
  'node.shutdown',
  'node.restart',
  'CONFIG',
  'REPLICAOF',
  'CLIENT',
  'SAVE',
  'BGSAVE',
  'CLUSTER',
  'SENTINEL',
  'redis-cli --cluster fix',
];

export const ACCEPTS_WRITES: ActionGoal = {
  text: { en: 'Clients can write to every key', zh: '客户端可以写入所有键' },
  isTrue: { metric: 'unavailableShards', atMost: 0 },
};

export const LOSES_NOTHING: ActionGoal = {
  text: {
    en: 'The master or its successor has every acknowledged write',
    zh: '主节点或其继任者拥有全部已确认的写入',
  },
  isTrue: {
    all: [
      { metric: 'lostWrites', atMost: 0 },
      { metric: 'writesAtRisk', atMost: 0 },
      { metric: 'evictedKeys', atMost: 0 },
    ],
  },
};

export const HAS_SYNCED_REPLICA: ActionGoal = {
  text: { en: 'The master has a replica that is in sync', zh: '主节点有一个保持同步的副本' },
  isTrue: { metric: 'replicasInSync', atLeast: 1 },
};
