import { TimerKind } from '../connections/timers.ts';
import type { World } from '../kernel/World.ts';
import { trackCall } from '../ledger/executions.ts';
import {
  applicationOf,
  type PendingCall,
  type Request,
  type RequestCall,
} from './ApplicationState.ts';
import { queueDatabaseCall } from './database.ts';
import { identityOf } from './program/identityOf.ts';
import type { ProgramCall, RedisCall } from './program/readCall.ts';
import { sendCall } from './redisCalls.ts';
import { setTimer } from './setTimer.ts';

const DEFAULT_TIMEOUT_MS = 1_000;
/** A call that cannot be sent still takes time, so that a loop of retries lets the simulation advance. */
const UNSENT_US = 1_000;

/** Adds a step to a request. Every call with a result has one timer, for its end or its timeout. */
export function beginCall(
  world: World,
  request: Request,
  call: ProgramCall,
  line: number | null,
  wallMs: number,
): void {
  const application = applicationOf(world);
  const { nowUs: atUs } = world;
  const step = createStep(trackCall(world), call, line, atUs);
  request.steps.push(step);
  if (call.kind === 'record') {
    const { name, json } = call;
    const origin = { request: request.number, instance: request.instance, atUs, wallMs };
    application.records.push({ name, json, identity: identityOf(json), ...origin });
  }
  if (call.kind === 'record' || call.kind === 'log') return void (step.endUs = atUs);
  const pending = createPendingCall(request, step);
  application.pending.set(step.id, pending);
  const dueUs =
    call.kind === 'database'
      ? queueDatabaseCall(application, atUs)
      : atUs + (call.kind === 'sleep' ? call.us : beginRedisCall(world, pending, call));
  setTimer(world, TimerKind.applicationCall, dueUs, step.id);
}

/** @returns the delay of the call's timer */
function beginRedisCall(world: World, pending: PendingCall, call: RedisCall): number {
  const refusal = sendCall(world, pending, call);
  if (refusal === null) return (world.clients.load.setup.timeoutMs ?? DEFAULT_TIMEOUT_MS) * 1000;
  pending.step.error = refusal.kind;
  pending.result = JSON.stringify({ error: refusal.text });
  return UNSENT_US;
}

function createStep(id: number, call: ProgramCall, line: number | null, atUs: number): RequestCall {
  const open = { endUs: -1, reply: null, error: null, node: -1, isStale: false, pause: null };
  return { id, call, line, atUs, keys: [], ...open };
}

function createPendingCall(request: Request, step: RequestCall): PendingCall {
  const unsent = { link: null, repliesLeft: 0, redirectsLeft: 0, firstError: null };
  return { request, step, expected: [], result: null, ...unsent };
}
