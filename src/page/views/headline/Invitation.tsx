import { GUIDE_FOLDERS } from '../../../model/protocol/guideFolders.ts';
import { EMBEDDING } from '../../store/embedding.ts';
import { isClusterRun } from '../../store/run.ts';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { useLanguage } from '../shared/labels/useLocalized.ts';
import { useT } from '../shared/language/useT.ts';
import { useRun } from '../../store/session/context.ts';

const LINK = '\n';

/** The second line of the first screen. An embedded page and an HTML file have no link to the guide. */
export function Invitation() {
  const t = useT();
  const kind = useRun(isClusterRun) ? 'cluster' : 'shard';
  const href = `${GUIDE_FOLDERS[useLanguage()]}/questions.html`;
  const label = t(useIsNarrow() ? 'headline.pickQuestionShort' : 'headline.pickQuestion');
  if (EMBEDDING !== null) return t(`headline.inviteAlone_${kind}`);
  const [before, after] = t(`headline.invite_${kind}`, { link: LINK }).split(LINK);
  return (
    <>
      {before}
      <a href={href} target="_blank">
        {label}
      </a>
      {after}
    </>
  );
}
