/**
 * Finds a fact that connects the requests of a violation. A lost write or a pause alone is not enough:
 * another of those requests must have missed that write, or have run during that pause.
 */
import { decodeUtf8 } from '../../../base/utf8.ts';
import type { ViolationCause } from '../../../protocol/Application.ts';
import type { WriteStatus } from '../../../protocol/Writes.ts';
import type { World } from '../../kernel/World.ts';
import { executionOf, type Execution } from '../../ledger/executions.ts';
import type { RequestHistory, RequestCall } from '../ApplicationState.ts';
import { callHasFlag } from '../commandFacts.ts';
import { writtenKeys } from '../observeCall.ts';
import { plainText } from '../program/Invocation.ts';

/** The status of an acknowledged write, or null if the write log no longer has it. */
export type StatusOf = (serial: number) => WriteStatus | null;

export interface Evidence {
  readonly cause: ViolationCause;
  readonly step: RequestCall;
  readonly requests: readonly RequestHistory[];
}

/** One executed command's use of one key. */
interface Access {
  readonly request: RequestHistory;
  readonly step: RequestCall;
  readonly execution: Execution;
  readonly key: string;
  /** The entry in the write log, if the command changed the key. */
  readonly serial: number | undefined;
}

/** Accesses are compared in pairs, so only this many are examined. */
const ACCESSES_MAX = 400;

/** @param untilUs the time of the violation, which later commands cannot have caused */
export function findCause(
  world: World,
  requests: readonly RequestHistory[],
  untilUs: number,
  statusOf: StatusOf,
): Evidence | null {
  const all = requests
    .slice(0, ACCESSES_MAX)
    .flatMap((request) => accessesOf(world, request))
    .slice(0, ACCESSES_MAX);
  const before = all.filter(({ execution }) => execution.atUs <= untilUs);
  return (
    findMissedWrite(world, before, statusOf) ??
    findRepeatedWrite(before) ??
    findPause(requests, untilUs) ??
    findRace(world, all, untilUs)
  );
}

function accessesOf(world: World, request: RequestHistory): readonly Access[] {
  return request.steps.flatMap((step) => {
    const execution = executionOf(world, step.id);
    if (execution.node < 0) return [];
    const written = writtenKeys(world, step);
    return step.keys.map((key) => ({ request, step, execution, key, serial: written.get(key) }));
  });
}

function isSameData(one: Access, other: Access): boolean {
  return one.key === other.key && one.execution.shard === other.execution.shard;
}

function isAnswered({ step }: Access): boolean {
  return step.error === null && step.endUs >= 0;
}

function keyText({ key }: Access): string {
  return plainText(decodeUtf8(key));
}

function findMissedWrite(
  world: World,
  all: readonly Access[],
  statusOf: StatusOf,
): Evidence | null {
  const answered = all.filter(isAnswered);
  for (const write of answered) {
    const { serial } = write;
    if (serial === undefined) continue;
    const read = answered.find(
      (other) =>
        isSameData(write, other) &&
        other.step.atUs >= write.step.endUs &&
        !world.ledger.log.holds(other.execution.position, serial),
    );
    if (read === undefined) continue;
    const { isOnReplica, node: reader } = read.execution;
    const onMaster = statusOf(serial) === 'lost' ? 'lostWrite' : 'missingWrite';
    const kind = isOnReplica ? 'staleRead' : onMaster;
    return {
      cause: { kind, key: keyText(write), writer: write.execution.node, reader },
      step: isOnReplica ? read.step : write.step,
      requests: [write.request, read.request],
    };
  }
  return null;
}

function findRepeatedWrite(all: readonly Access[]): Evidence | null {
  const writes = all.filter(({ serial }) => serial !== undefined);
  const first = writes.find(
    ({ step, request }) =>
      step.error === 'connection' &&
      writes.some(
        (again) =>
          again.request === request &&
          again.step.id > step.id &&
          again.step.atUs >= step.endUs &&
          JSON.stringify(again.step.call) === JSON.stringify(step.call),
      ),
  );
  if (first === undefined) return null;
  const cause = { kind: 'lostReply', key: keyText(first), node: first.execution.node } as const;
  return { cause, step: first.step, requests: [first.request] };
}

function findPause(requests: readonly RequestHistory[], untilUs: number): Evidence | null {
  for (const request of requests)
    for (const step of request.steps) {
      if (step.pause === null || step.pause.fromUs > untilUs) continue;
      const { fromUs, toUs } = step.pause;
      const other = requests.find(({ steps }) =>
        steps.some(({ atUs }) => fromUs < atUs && atUs < toUs),
      );
      if (other === undefined) continue;
      const cause = { kind: 'paused', request: request.number, pausedUs: toUs - fromUs } as const;
      return { cause, step, requests: [request, other] };
    }
  return null;
}

function findRace(world: World, all: readonly Access[], untilUs: number): Evidence | null {
  const updates = all.flatMap((write) => {
    const read = all.findLast(
      (one) =>
        one.request === write.request && one.step.id < write.step.id && isSameData(one, write),
    );
    if (write.serial === undefined || read?.step.call.kind !== 'redis') return [];
    const isRead = read.serial === undefined && callHasFlag(world, read.step.call, 'readonly');
    return isRead && read.execution.atUs <= untilUs ? [{ read, write }] : [];
  });
  for (const { read, write } of updates) {
    const other = updates.find(
      (one) =>
        one.read.request !== read.request &&
        isSameData(one.read, read) &&
        one.read.execution.atUs < write.execution.atUs &&
        read.execution.atUs < one.write.execution.atUs,
    );
    if (other === undefined) continue;
    const requests = [read.request, other.read.request];
    return { cause: { kind: 'race', key: keyText(read) }, step: read.step, requests };
  }
  return null;
}
