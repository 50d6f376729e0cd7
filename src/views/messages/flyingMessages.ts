/**
 * The messages in flight at the displayed time, sampled from the simulation's state snapshots a few
 * times a second.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { showsSinglePackets } from '../../charts/stage/showsSinglePackets.ts';
import { FrameHeader, PacketField } from '../../protocol/Frame.ts';
import type { FrameView } from '../../protocol/Frame.ts';
import { runStore } from '../../store/run.ts';
import type { Message } from './Message.ts';

export interface Flying {
  /**
   * The messages in flight. The next node-to-node message to arrive comes first, and the others are
   * sorted by how far they have travelled.
   */
  readonly messages: readonly Message[];
  /**
   * Whether the first message in the list is the one that would be delivered if the user stepped
   * the simulation forward by one message.
   */
  readonly hasNext: boolean;
  /** Whether playback is too fast for the list to be readable. */
  readonly isTooFast: boolean;
}

const PERIOD_MS = 200;
const NOTHING: Flying = { messages: [], hasNext: false, isTooFast: false };

const flyingStore = createStore<Flying>()(() => NOTHING);

export function useFlying(): Flying {
  return useStore(flyingStore);
}

let lastMs = Number.NEGATIVE_INFINITY;
let lastSerial = -1;

/**
 * Reads the messages in flight from the simulation's state snapshot. It is called on every
 * animation frame while the panel is visible.
 */
export function sampleFlying(frame: FrameView | null, timeMs: number, serial: number): void {
  if (frame === null || serial === lastSerial || timeMs - lastMs < PERIOD_MS) return;
  [lastMs, lastSerial] = [timeMs, serial];
  const { setup, transport } = runStore.getState();
  const isPlaying = frame.header[FrameHeader.playing] === 1;
  const latencyUs = setup?.network.latencyUs ?? 0;
  const isSeen = showsSinglePackets({ speed: transport.speed, latencyUs, isPlaying });
  flyingStore.setState(isSeen ? readFlying(frame) : { ...NOTHING, isTooFast: true });
}

export function readFlying({ header, packets }: Pick<FrameView, 'header' | 'packets'>): Flying {
  const next = header[FrameHeader.nextPacket] ?? -1;
  const messages = Array.from({ length: packets.length / PacketField.size }, (_, at) =>
    readPacket(packets, at * PacketField.size),
  );
  const first = messages[next];
  const others = messages
    .filter((one) => one !== first)
    .toSorted((a, b) => b.says.progress - a.says.progress);
  const hasNext = first !== undefined;
  return { messages: hasNext ? [first, ...others] : others, hasNext, isTooFast: false };
}

function readPacket(packets: Float32Array, at: number) {
  const read = (field: number): number => packets[at + field] ?? 0;
  return {
    from: read(PacketField.from),
    to: read(PacketField.to),
    kind: read(PacketField.kind),
    about: read(PacketField.about),
    says: {
      code: 'onWay',
      bytes: read(PacketField.bytes),
      progress: read(PacketField.progress),
    },
    event: null,
  } as const satisfies Message;
}
