/** A context for control port commands, for a world without sockets or a clock. */
import { ClientTap } from '../../src/node/bridge/ClientTap.ts';
import type { ControlContext } from '../../src/node/bridge/control/ControlContext.ts';
import type { LiveWorld } from '../../src/playback/host/live/LiveWorld.ts';
import { WorkloadRecorder } from '../../src/playback/host/live/WorkloadRecorder.ts';

function needsBridge(): never {
  throw new Error('this command needs a complete bridge: see test/conformance/library');
}

export function contextOf(world: LiveWorld, recorder = new WorkloadRecorder(0)): ControlContext {
  return {
    act: (work) => work(world),
    give: (input) => world.give(input),
    recorder: () => recorder,
    fastForward: needsBridge,
    advance: needsBridge,
    waitsForClients: needsBridge,
    setSkipping: needsBridge,
    tap: new ClientTap({ toNodes: needsBridge, toClients: needsBridge, reset: needsBridge }),
    add: needsBridge,
    reset: needsBridge,
    disconnect: needsBridge,
    portError: () => null,
  };
}
