/**
 * The entry point of `import { startCluster } from 'slotscope'`. The package ships `slotscope.d.ts`
 * unchanged as its types, for `import` and for `require`.
 */
import { isSet } from './checkOptions.ts';
import { childTransport } from './childTransport.ts';
import { timersOf } from './fakeTimers.ts';
import { showFileFacts } from './fileFacts.ts';
import {
  argumentsOfPaths,
  checkWorldOptions,
  flagsOf,
  withOptionNames,
  type WorldMode,
} from './flagsOf.ts';
import { currentSeed } from './forEachSeed.ts';
import { inProcessTransport } from './inProcessTransport.ts';
import type * as Api from './slotscope.d.ts';
import { TestWorld, SentinelTestWorld, SingleWorld } from './TestWorld.ts';

export { forEachFault } from './forEachFault.ts';
export { forEachSeed } from './forEachSeed.ts';

export const startCluster: typeof Api.startCluster = (options) => start('cluster', options);

export const startSentinel: typeof Api.startSentinel = (options) =>
  start<SentinelTestWorld>('sentinel', options);

export const startServer: typeof Api.startServer = (options) =>
  start<SingleWorld>('standalone', options);

export const startFromFiles: typeof Api.startFromFiles = async (paths, options) =>
  start<never>('files', options, argumentsOfPaths(paths));

const WORLDS: Readonly<Record<Api.FilesMode, typeof TestWorld>> = {
  cluster: TestWorld,
  sentinel: SentinelTestWorld,
  standalone: SingleWorld,
};

/**
 * Extra simulated time allowed for the deployment to converge at startup. Nodes have already run
 * for 30 s when their ports open, so this is needed only with unusual timeouts.
 */
const LATE_MS = 120_000;

async function start<W extends TestWorld>(
  mode: WorldMode,
  given: Api.WorldOptions = {},
  paths: readonly string[] = [],
): Promise<W> {
  checkWorldOptions(mode, given);
  const advanceTimers = timersOf(given);
  const clock = given.clock ?? (advanceTimers === null ? 'real' : 'manual');
  if (advanceTimers !== null && clock === 'real')
    throw new TypeError("slotscope: timers cannot be combined with clock: 'real'");
  const options = { ...given, clock, seed: given.seed ?? currentSeed()?.seed };
  const clocks = { isWorldManual: clock === 'manual', hasFakeTimers: advanceTimers !== null };
  const flags = [...flagsOf(mode, options), ...paths];
  const transport = await (options.ownProcess === true ? childTransport : inProcessTransport)(
    flags,
  ).catch((thrown: Error) =>
    Promise.reject(new Error(`slotscope: ${withOptionNames(thrown.message, mode)}`)),
  );
  let world: W | undefined;
  try {
    const Kind = WORLDS[transport.files?.mode ?? (mode as Api.FilesMode)];
    world = new Kind(transport, (await transport.control(['STATUS'])) as Api.Status, clocks) as W;
    if (transport.files !== null) showFileFacts(world, transport.files);
    await world.settled({ withinMs: LATE_MS });
    // The test may install its fake timers only after the world has started.
    if (advanceTimers !== null) transport.useTimers?.(advanceTimers);
    const skipping = given.fastForward ? 'ON' : 'OFF';
    await world.control('FAST-FORWARD', isSet(given.fastForward) ? skipping : 'AUTO');
    currentSeed()?.worlds.push(world);
    return world;
  } catch (thrown) {
    await (world ?? transport).close();
    throw thrown;
  }
}
