/** Checks and applies the faults that name an instance of the clients. */
import { fail, ok, type Result } from '../../../model/base/Result.ts';
import type { FaultInput } from '../../../model/protocol/faults/faults.table.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import { applicationRuntime, type ApplicationFault } from '../clients/applicationRuntime.ts';
import { instanceCount, isInstancePaused, isInstancePoweredOff } from '../clients/instances.ts';
import { pauseInstance, resumeInstance } from '../clients/pauses.ts';
import type { World } from '../kernel/World.ts';

export function checkInstancesExist(
  world: World,
  instances: readonly number[],
): Result<null, RequestError> {
  const number = Math.max(0, ...instances) + 1;
  if (number <= instanceCount(world)) return ok(null);
  const text = `there is no client ${number}; it needs the setting "instances ${number}"`;
  return fail({ code: 'input.impossible', text });
}

export function applyClientPause(
  world: World,
  { type, instance }: FaultInput<'client.pause' | 'client.resume'>,
): Result<null, RequestError> {
  const found = checkInstancesExist(world, [instance]);
  if (!found.ok) return found;
  if (isInstancePoweredOff(world, instance)) {
    const text = `client ${instance + 1} is down, because its site has no power`;
    return fail({ code: 'input.impossible', text });
  }
  const isPause = type === 'client.pause';
  if (isPause === isInstancePaused(world, instance)) {
    const text = `client ${instance + 1} is ${isPause ? 'already' : 'not'} paused`;
    return fail({ code: 'input.impossible', text });
  }
  (isPause ? pauseInstance : resumeInstance)(world, instance);
  return ok(null);
}

export function applyApplicationFault(
  world: World,
  input: ApplicationFault,
): Result<null, RequestError> {
  const found = checkInstancesExist(world, 'instance' in input ? [input.instance] : []);
  if (!found.ok) return found;
  const text = world.application
    ? applicationRuntime.applyFault(world, input)
    : 'this run has no application';
  return text === null ? ok(null) : fail({ code: 'input.impossible', text });
}
