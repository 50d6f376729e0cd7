import { useT, type T } from '../../../i18n/useT.ts';
import type { TerminalHint } from '../../../protocol/terminal/TerminalHint.ts';
import type { TerminalStatus } from '../../../protocol/terminal/TerminalView.ts';
import { giveTogether } from '../../../store/actions.ts';
import { submitConsoleText } from '../../../store/console/submitConsoleText.ts';
import { openDialog } from '../../../store/layout.ts';
import { openLab } from '../../../store/openLab.ts';
import { openTerminal, typeText } from '../../../store/terminal/terminalActions.ts';
import { describeHint } from '../hints/describeHint.ts';
import styles from './Log.module.css';

interface HintProps {
  readonly hint: TerminalHint;
  readonly terminal: number;
  readonly reader: TerminalStatus['reader'] | 'console';
  /** Whether no command has been entered since the hint. */
  readonly isLatest: boolean;
}

const EXIT = /^exit\n/;

export function Hint(props: HintProps) {
  const t = useT();
  const action = findAction(t, props);
  return (
    <div className={styles.hint} role="note" data-hint={props.hint.code}>
      {t('hints.from', { text: describeHint(t, props.hint) })}{' '}
      {action && (
        <button
          type="button"
          data-keeps-focus={props.hint.code === 'foreground' || undefined}
          onClick={() => void action.run()}
        >
          {action.label}
        </button>
      )}
    </div>
  );
}

function findAction(
  t: T,
  props: HintProps,
): { readonly label: string; readonly run: () => unknown } | null {
  const { code, line, inputs } = props.hint;
  const { terminal, reader, isLatest } = props;
  if (code === 'needsLab') return { label: t('hints.openLab'), run: openLab };
  if (code === 'foreground') return { label: t('hints.openTerminal'), run: openTerminal };
  if (code === 'containers') return { label: t('hints.import'), run: () => openDialog('setup') };
  // An older hint would save a file without the changes that were made since.
  if (inputs !== undefined && (isLatest || inputs.every(({ type }) => type !== 'file.save')))
    return {
      label: t(code === 'debugDisabled' ? 'hints.enableDebug' : 'hints.apply'),
      run: () => giveTogether(inputs),
    };
  if (line === undefined) return null;
  // A line is offered only to the program that it was written for. In the shell, `exit` closes the terminal.
  const isAtRedis = reader === 'redis' || reader === 'console';
  const fits = EXIT.test(line) ? isAtRedis : reader === 'shell' || (isLatest && reader === 'redis');
  if (!fits) return null;
  return {
    label: t(EXIT.test(line) ? 'hints.exitAndRun' : 'hints.run', { text: line.replace(EXIT, '') }),
    run: () => (reader === 'console' ? submitConsoleText(line) : typeText(terminal, line)),
  };
}
