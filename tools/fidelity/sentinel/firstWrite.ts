/**
 * When the recording's client writes again: it asks one Sentinel after the other for the master and tries to write
 * there. Retold from the trace, for it changes nothing that is measured.
 */
import { isSentinel } from '../../../src/protocol/deployment.ts';
import { stampMs, type Trial } from '../trialWorld.ts';

/** From one try to the next; read off the times between promotion and write. */
const PAUSE_US = 20_000;
/** A frozen master takes the connection and does not answer. */
const TIMEOUT_US = 300_000;

/** From these events on a Sentinel sends clients to another master. */
const SENDS_ELSEWHERE: ReadonlySet<unknown> = new Set(['+promoted-slave', '+switch-master']);

export function firstWriteMs(
  { world, sink }: Trial,
  fault: 'kill' | 'stop',
  faultUs: number,
): number | null {
  const sentinels = world.processes.filter(isSentinel);
  const news = sink.events.filter(({ facts: { event } }) => SENDS_ELSEWHERE.has(event));
  const tryUs = PAUSE_US + (fault === 'stop' ? TIMEOUT_US : 0);
  for (let turn = 0, atUs = faultUs; atUs < world.nowUs; turn++, atUs += tryUs) {
    const asked = sentinels[turn % sentinels.length]?.index;
    const isNew = news.some((event) => event.node === asked && event.atUs <= atUs);
    if (isNew) return stampMs(atUs, faultUs);
  }
  return null;
}
