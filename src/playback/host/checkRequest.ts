/**
 * Validates the payloads of the simple requests that the page sends at startup: seek target, speed
 * and view subscription. Other simple requests are validated in `checkLaterRequest.ts`.
 */
import { SLOT_COUNT } from '../../model/base/slotCount.ts';
import {
  FOLLOWED_SHARDS_MAX,
  type ViewSubscription,
} from '../../model/protocol/ViewSubscription.ts';
import type { Checker } from '../../model/formats/validation/Checker.ts';
import { NODES_MAX, RUN_US_MAX } from '../../model/protocol/limits.ts';

/** This is longer than any name of a node. */
const SUBJECT_LENGTH_MAX = 1_000;

type RawObject = Readonly<Record<string, unknown>>;

export function readTimeUs(check: Checker, given: RawObject): number {
  return check.whole(given['atUs'], 'atUs', 0, RUN_US_MAX);
}

/** Reads the playback speed: 0 for maximum speed, otherwise 1/1000 to 1000. */
export function readSpeed(check: Checker, payload: unknown): number {
  const { speed } = check.record(payload, 'payload');
  const isRight = typeof speed === 'number' && (speed === 0 || (speed >= 0.001 && speed <= 1_000));
  if (isRight) return speed;
  const text = 'speed must be 0 (as fast as possible) or a number from 0.001 to 1000.';
  check.refuse('badSpeed', text, { min: 0.001, max: 1_000 });
  return 1;
}

export function readWants(check: Checker, payload: unknown): ViewSubscription {
  const given = check.record(payload, 'payload');
  return {
    beliefs: check.flag(given['beliefs'], 'beliefs'),
    slots: check.flag(given['slots'], 'slots'),
    packets: check.flag(given['packets'], 'packets'),
    seenBy: check.whole(given['seenBy'], 'seenBy', -1, NODES_MAX),
    ...(given['replicasOf'] !== undefined && {
      replicasOf: check.whole(given['replicasOf'], 'replicasOf', -1, NODES_MAX),
    }),
    ...(given['gossipOf'] !== undefined && {
      gossipOf: check.whole(given['gossipOf'], 'gossipOf', -1, NODES_MAX),
    }),
    ...(given['migrationOf'] !== undefined && {
      migrationOf: check.whole(given['migrationOf'], 'migrationOf', -1, SLOT_COUNT - 1),
    }),
    ...(given['durabilityOf'] !== undefined && {
      durabilityOf: check.whole(given['durabilityOf'], 'durabilityOf', 0, NODES_MAX),
    }),
    ...(given['typed'] !== undefined && { typed: check.flag(given['typed'], 'typed') }),
    ...(given['isSteady'] !== undefined && { isSteady: check.flag(given['isSteady'], 'isSteady') }),
    ...(given['isCovered'] !== undefined && {
      isCovered: check.flag(given['isCovered'], 'isCovered'),
    }),
    ...(given['isSlowPage'] !== undefined && {
      isSlowPage: check.flag(given['isSlowPage'], 'isSlowPage'),
    }),
    ...(given['isOnRequest'] !== undefined && {
      isOnRequest: check.flag(given['isOnRequest'], 'isOnRequest'),
    }),
    ...(given['followedWrite'] !== undefined && {
      followedWrite: check.whole(given['followedWrite'], 'followedWrite', 0, 2 ** 31 - 1),
    }),
    ...(given['subjects'] !== undefined && {
      subjects: check
        .list(given['subjects'], 'subjects', 0, NODES_MAX)
        .map((name) => check.text(name, 'subjects', SUBJECT_LENGTH_MAX)),
    }),
    ...(given['alsoWritesOf'] !== undefined && {
      alsoWritesOf: check
        .list(given['alsoWritesOf'], 'alsoWritesOf', 0, FOLLOWED_SHARDS_MAX - 1)
        .map((node) => check.whole(node, 'alsoWritesOf', 0, NODES_MAX)),
    }),
    ...(given['writesOf'] !== undefined && {
      writesOf: check.whole(given['writesOf'], 'writesOf', 0, NODES_MAX),
    }),
  };
}
