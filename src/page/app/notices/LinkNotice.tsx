import { bidiIsolate } from '../../../model/base/bidiIsolate.ts';
import { translateCode, useT, type T } from '../../views/shared/language/useT.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import type { SharedNote } from '../../../model/protocol/RunOutcome.ts';
import { nameAt } from '../../../model/protocol/deployment.ts';
import {
  replayDifferenceOf,
  outcomeChanges,
} from '../../../analysis/runs/headline/outcomeChanges.ts';
import { isAtSharedOpening } from '../../store/headline/sharedOpening.ts';
import { Button } from '../../ui/Button.tsx';
import { lazyComponent } from '../../ui/lazy.tsx';
import styles from '../../ui/NoticeBar.module.css';
import { HANG_CODES } from '../../../model/protocol/programWatch.ts';
import { useRun, useSession } from '../../store/session/context.ts';

const SELF_EXPLANATORY: ReadonlySet<string> = new Set([
  'noSandbox',
  'savedElsewhere',
  'linkTooLarge',
]);

const WatchButton = lazyComponent(() =>
  import('./WatchButton.tsx').then((part) => part.WatchButton),
);

/**
 * A notice about the opened link or file, shown once at the top of the page until it is dismissed.
 */
export function LinkNotice() {
  const session = useSession();
  const t = useT();
  const error = useRun((run) => run.linkError);
  // The headline quotes the title until the run is played.
  const title = useRun((run) => (isAtSharedOpening(run) ? null : run.sharedTitle));
  const texts = useSharedTexts();
  if (error && !HANG_CODES.has(error.code))
    return (
      <div className={styles.notice} role="alert">
        <span>
          {describeLinkError(error, t)}{' '}
          {!SELF_EXPLANATORY.has(error.code) && (
            <span className={styles.detail}>{t('app.linkDetails', { text: error.text })}</span>
          )}
        </span>
        <Button onClick={() => session.setState({ linkError: null })}>{t('app.dismiss')}</Button>
      </div>
    );
  if (texts.length === 0 && title === null) return null;
  return (
    <div className={styles.notice}>
      <output>
        {title !== null && <b>{bidiIsolate(title)}</b>} {texts.join(' ')}
      </output>
      {title !== null && <WatchButton />}
      <Button onClick={() => session.setState({ sharedNote: null, sharedTitle: null })}>
        {t('app.dismiss')}
      </Button>
    </div>
  );
}

function describeLinkError({ code, params }: RequestError, t: T): string {
  if (code === 'linkTooLarge') return t('app.linkTooLarge', { max: params?.['max'] });
  if (code === 'noSandbox') return t('notices.error.noSandbox');
  if (code === 'savedElsewhere') return t('app.linkSavedElsewhere');
  if (code === 'noLesson') return t('app.linkNoLesson');
  return t(code === 'laterVersion' ? 'app.linkLater' : 'app.linkBad');
}

function useSharedTexts(): readonly string[] {
  const t = useT();
  const note = useRun((run) => run.sharedNote);
  const engineVersion = useRun((run) => run.engineVersion);
  const cards = useRun((run) => run.summary?.nodes);
  if (note === null) return [];
  const difference = replayDifferenceOf(note, engineVersion);
  const nameOf = (node: number): string => nameAt(cards, node, String(node));
  return [
    ...(note.dropped.length > 0 ? [describeDropped(note, t)] : []),
    ...(difference === 'mayDiffer' ? [t('app.sharedEarlier')] : []),
    ...(difference === 'differs' ? [describeChanges(note, nameOf, t)] : []),
  ];
}

function describeDropped({ dropped }: SharedNote, t: T): string {
  const names = dropped.map(({ name, reason }) => `${name} (${reason})`);
  return t('app.sharedDropped', { names });
}

function describeChanges(
  { expected, found }: SharedNote,
  nameOf: (node: number) => string,
  t: T,
): string {
  const changes = expected === null ? [] : outcomeChanges(expected, found, nameOf);
  const list = changes.map((change) =>
    translateCode(
      `app.shared_${change.what}`,
      { expected: change.expected, found: change.found },
      '',
    ),
  );
  return t('app.sharedDiffers', { changes: list.join(', ') });
}
