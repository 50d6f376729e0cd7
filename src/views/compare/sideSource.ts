import { PreviousOwners } from '../../charts/slots/PreviousOwners.ts';
import { compareStore } from '../../store/compare/compare.ts';
import type { PictureSource } from '../cards/PictureSource.ts';
import type { Side } from './readSide.ts';

/** Gives the picture one compared run at the playhead. */
export function sideSource({ host, setup }: Side): PictureSource {
  const { frames, trace, moment } = host;
  const previous = new PreviousOwners();
  return {
    frames,
    isInteractive: false,
    read: () => {
      const [summary, frame] = [moment.getState()?.summary, frames.latest];
      if (summary === undefined || frame === null) return null;
      previous.readUntil(trace.events, summary.nowUs);
      const hidden = { withheld: 'nothing', hidesCause: false } as const;
      return { setup, summary, frame, trace, previousOwners: previous.owners, ...hidden };
    },
    playback: () => {
      const { isPlaying, speed } = compareStore.getState();
      return { isPlaying, speed, slowSegment: null };
    },
    subscribe: (listener) => {
      const stops = [
        moment.subscribe(listener),
        compareStore.subscribe(
          ({ isPlaying }, before) => isPlaying === before.isPlaying || listener(),
        ),
      ];
      return () => stops.forEach((stop) => stop());
    },
  };
}
