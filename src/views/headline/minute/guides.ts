/** The code of the first minute and of the replay of a lost write, which the first screen does not need. */
import { lazyPart } from '../../../ui/lazy.tsx';

export const firstMinute = lazyPart(async () => {
  const [{ FirstMinute }, { startFirstMinute }] = await Promise.all([
    import('./FirstMinute.tsx'),
    import('../../../store/you/firstMinute.ts'),
  ]);
  return { View: FirstMinute, start: startFirstMinute };
});

export const lossReplay = lazyPart(async () => {
  const [{ LossReplay }, { replayLoss }] = await Promise.all([
    import('./LossReplay.tsx'),
    import('../../../store/you/lossReplay.ts'),
  ]);
  return { View: LossReplay, start: replayLoss };
});

export function startGuide(guide: typeof firstMinute | typeof lossReplay): void {
  void guide.fetch().then(() => guide.now()?.start());
}
