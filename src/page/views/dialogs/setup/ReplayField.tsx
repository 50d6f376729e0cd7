import { useRef, type ChangeEvent } from 'react';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import { dropFiles } from '../../../files/droppedFile.ts';
import { forgetTraffic, importTraffic } from '../../../files/importedTraffic.ts';
import type {
  parseReplay,
  ParsedReplay,
  ReplayProblem,
} from '../../../../model/formats/replay/parseReplay.ts';
import { unwrapCommands } from '../../../../analysis/twin/texts/textsIn.ts';
import { Button } from '../../../ui/Button.tsx';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './ReplayField.module.css';

interface ReplayFieldProps {
  /**
   * The result of parsing the user's Redis commands or MONITOR output, which will be replayed as
   * the workload. Null if no commands were entered.
   */
  readonly parsed: ReturnType<typeof parseReplay> | null;
  /**
   * Whether the form has commands to replay, including commands inherited from the run that the
   * form was filled from.
   */
  readonly hasReplay: boolean;
  /** Whether the target is a Cluster, which has only database 0. */
  readonly isCluster: boolean;
  readonly onRemove: () => void;
}

/**
 * An input for Redis commands or MONITOR output to replay, either pasted or from a file. Parse
 * errors are listed by line number. Files that are dragged and dropped are handled by the page, not
 * by this component.
 */
export function ReplayField({ parsed, hasReplay, isCluster, onRemove }: ReplayFieldProps) {
  const workspace = useWorkspace();
  const t = useT();
  const chooser = useRef<HTMLInputElement>(null);
  function onChoose({ target }: ChangeEvent<HTMLInputElement>): void {
    void dropFiles(workspace, [...(target.files ?? [])]);
    // Reset the input so that the same file can be chosen again after it is corrected.
    target.value = '';
  }
  return (
    <div className={styles.replay}>
      <p className={styles.note}>{t('setup.replayNote')}</p>
      <textarea
        className={styles.paste}
        rows={4}
        spellCheck={false}
        aria-label={t('setup.replayPaste')}
        placeholder={'SET user:1 hello\n1339518083.107412 [0 127.0.0.1:60866] "get" "user:1"'}
        onChange={({ target: { value } }) =>
          value.trim() === '' ? forgetTraffic() : importTraffic(unwrapCommands(value))
        }
      />
      <div className={styles.row}>
        {/* The file input's native button is hidden, because the browser labels it in the browser's language rather than the page's. */}
        <input ref={chooser} type="file" hidden onChange={onChoose} />
        <Button onClick={() => chooser.current?.click()}>{t('setup.replayChoose')}</Button>
        {hasReplay && <Button onClick={onRemove}>{t('setup.replayRemove')}</Button>}
      </div>
      <output className={styles.result}>
        {hasReplay && parsed?.ok && <ReplayRead parsed={parsed.value} isCluster={isCluster} />}
        {parsed?.ok === false && <ReplayProblems problems={parsed.error} />}
      </output>
    </div>
  );
}

interface ReplayReadProps {
  readonly parsed: ParsedReplay;
  readonly isCluster: boolean;
}

function ReplayRead({ parsed, isCluster }: ReplayReadProps) {
  const t = useT();
  const { commands, clients, durationUs, format } = parsed;
  const remarks = parsed.remarks.filter((remark) => isCluster || remark !== 'databases');
  const ready = t('setup.replayReady', {
    count: commands.length,
    clients: t('setup.replayClients', { count: clients }),
    time: formatDuration(durationUs),
    format: t(`setup.format_${format}`),
  });
  return <p>{[ready, ...remarks.map((remark) => t(`setup.remark_${remark}`))].join(' ')}</p>;
}

function ReplayProblems({ problems }: { readonly problems: readonly ReplayProblem[] }) {
  const t = useT();
  return problems.map(({ line, code }) => {
    const text = t(`setup.problem_${code}`);
    return (
      <p key={`${line}${code}`} className={styles.problem}>
        {line === 0 ? text : t('setup.line', { line, text })}
      </p>
    );
  });
}
