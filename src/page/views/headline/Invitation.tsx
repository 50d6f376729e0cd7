import { canOpenStart } from '../../store/layout.ts';
import { QUESTIONS_PAGE } from '../../store/learn.ts';
import { isClusterRun } from '../../store/run.ts';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { useT } from '../shared/language/useT.ts';
import { useRun, useSession } from '../../store/session/context.ts';

const LINK = '\n';

/** The second line of the first screen. A page that cannot open Learn, such as an embedded one, has no link. */
export function Invitation() {
  const session = useSession();
  const t = useT();
  const kind = useRun(isClusterRun) ? 'cluster' : 'shard';
  const label = t(useIsNarrow() ? 'headline.pickQuestionShort' : 'headline.pickQuestion');
  if (!canOpenStart(session)) return t(`headline.inviteAlone_${kind}`);
  const [before, after] = t(`headline.invite_${kind}`, { link: LINK }).split(LINK);
  return (
    <>
      {before}
      <a href={`#learn/${QUESTIONS_PAGE}`}>{label}</a>
      {after}
    </>
  );
}
