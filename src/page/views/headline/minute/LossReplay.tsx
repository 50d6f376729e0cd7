import type { LossStory } from '../../../../analysis/runs/headline/planLossStory.ts';
import { useT } from '../../shared/language/useT.ts';
import { openWhatWouldHaveHelped } from '../../../store/helped/openWhatWouldHaveHelped.ts';
import { useHelpedOffer } from '../../../store/helped/useHelpedOffer.ts';
import { showLoss } from '../../../store/showLoss.ts';
import { endLossReplay, playToStop } from '../../../store/you/lossReplay.ts';
import { Action } from '../Action.ts';
import { HeadlineRow } from '../HeadlineRow.tsx';
import { describeStop, describeWhereabouts, findStop } from './describeStop.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** The headline while one lost write is replayed. */
export function LossReplay({ story }: { readonly story: LossStory }) {
  const session = useSession();
  const t = useT();
  const at = useRun(({ summary }) => (summary ? findStop(story, summary) : -1));
  const lead = useRun(({ summary }) => (summary ? describeStop(story, summary, t) : ''));
  const text = useRun(({ summary }) => (summary ? describeWhereabouts(story, summary, t) : ''));
  const next = story.stops[at + 1];
  const back = { label: t('minute.back'), onSelect: () => void endLossReplay(session) };
  const chart = {
    label: t('minute.chart'),
    onSelect: () => void endLossReplay(session).then(() => showLoss(session)),
  };
  const helped = {
    label: t('helped.tab'),
    onSelect: () => void endLossReplay(session).then(openWhatWouldHaveHelped),
  };
  const last = useHelpedOffer() === null ? back : helped;
  const main = next
    ? { label: t('minute.next'), onSelect: () => void playToStop(session, next.atUs) }
    : last;
  const part = t('minute.replay', { part: Math.max(1, at + 1), parts: story.stops.length });
  return (
    <HeadlineRow lead={lead} text={text} notes={<span>{part}</span>} onBack={back.onSelect}>
      <Action rank="step" look="strong" {...main} />
      {main === helped && <Action rank="control" {...back} />}
      {!next && <Action rank="control" {...chart} />}
    </HeadlineRow>
  );
}
