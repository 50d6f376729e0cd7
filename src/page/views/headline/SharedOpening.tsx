import { useEffect, type ReactNode } from 'react';
import { bidiIsolate } from '../../../model/base/bidiIsolate.ts';
import { useT } from '../shared/language/useT.ts';
import { formatEnd, titleOfResult } from '../../../text/sentences/runResult/titleOfResult.ts';
import { togglePlaying } from '../../store/actions.ts';
import { EMBEDDING } from '../../store/embedding.ts';
import { showRecordedCommands } from '../../store/you/youBox.ts';
import { useRunResult } from '../shared/runData/useRunResult.ts';
import { Action } from './Action.ts';
import { HeadlineRow } from './HeadlineRow.tsx';
import { UpcomingFault } from './UpcomingFault.tsx';
import { useRun, useSession } from '../../store/session/context.ts';

/** The headline of a shared run before its first fault. The link's own title is only quoted, because its sender can write anything. */
export function SharedOpening(): ReactNode {
  const session = useSession();
  const t = useT();
  const result = useRunResult();
  const title = result ? titleOfResult(t, result) : '';
  const sent = useRun((run) => run.sharedTitle);
  useEffect(() => {
    if (sent === title) session.setState({ sharedTitle: null });
  }, [session, sent, title]);
  useEffect(() => showRecordedCommands(session), [session, result]);
  const withoutResult = t(result === null ? 'headline.introRecorded' : 'runResult.pending');
  return (
    <HeadlineRow
      lead={result ? t('runResult.sentence', { title }) : ''}
      text={result ? t('runResult.until', { time: formatEnd(result) }) : withoutResult}
      notes={sent ? <q>{bidiIsolate(sent)}</q> : result === null && <UpcomingFault />}
    >
      {/* An embedded run has its own button to start it. */}
      {EMBEDDING === null && (
        <Action
          rank="main"
          look="strong"
          label={t('runResult.watch')}
          onSelect={() => togglePlaying(session)}
        />
      )}
    </HeadlineRow>
  );
}
