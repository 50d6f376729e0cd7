import type { Statement } from '../../../charts/beliefs/statementsOf.ts';
import type { Crowd } from '../../../charts/crowd/groupCrowd.ts';
import { formatShare } from '../../../charts/formatQuantity.ts';
import type { T } from '../../../i18n/useT.ts';
import { sayGroup } from '../sayGroup.ts';

/** Formats a statement: which sites or nodes have which flag, and for what fraction of the camp. */
export function sayStatement(t: T, crowd: Crowd, statement: Statement): string {
  const { verdict, subjects, scope, share } = statement;
  const isSite =
    crowd.by !== 'none' &&
    crowd.sites.some(
      ({ nodes }) =>
        nodes.length === subjects.length &&
        nodes[0] === subjects[0] &&
        nodes.at(-1) === subjects.at(-1),
    );
  const who = scope === 'rest' ? t('beliefs.rest') : sayGroup(t, crowd, subjects);
  const count = scope === 'rest' || isSite ? 1 : subjects.length;
  const said = t('beliefs.said', { who, count, verdict: t(`beliefs.${verdict}`) });
  if (share === 1) return said;
  return t(scope === 'named' ? 'beliefs.bySome' : 'beliefs.inPart', {
    said,
    share: formatShare(share),
  });
}
