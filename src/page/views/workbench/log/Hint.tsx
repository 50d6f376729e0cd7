import { useState } from 'react';
import { redactTyped } from '../../../../model/formats/typedPasswords.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { TerminalHint } from '../../../../model/protocol/terminal/TerminalHint.ts';
import type { TerminalStatus } from '../../../../model/protocol/terminal/TerminalView.ts';
import { giveTogether } from '../../../store/actions.ts';
import { submitConsoleText } from '../../../store/console/submitConsoleText.ts';
import type { CloneTarget } from '../../../files/project/importProject.ts';
import { setDrawingPartition, showCentreTab } from '../../../store/layout.ts';
import { joinSentences } from '../../../../text/sentences/joinSentences.ts';
import { openLab } from '../../../store/openLab.ts';
import { openTerminal, typeText } from '../../../store/terminal/terminalActions.ts';
import { RunbookLink } from '../RunbookLink.tsx';
import { addProjectArchive, addProjectFolder, openFilesInTest } from '../files/projectActions.ts';
import { describeHint } from '../hints/describeHint.ts';
import styles from './Log.module.css';
import { showMachine } from '../../../store/terminal/machineActions.ts';
import type { StringKey } from '../../../../text/i18n/translate.ts';
import { brokenRule, offers, useAllows } from '../../../store/challenge/rules.ts';
import type { RunSession, Workspace } from '../../../store/session/session.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

interface HintProps {
  readonly hint: TerminalHint;
  readonly terminal: number;
  readonly reader: TerminalStatus['reader'] | 'console';
  /** Whether no command has been entered since the hint. */
  readonly isLatest: boolean;
  /** The terminal's last typed line. Its prompt is empty if a program has read it. */
  readonly lastLine: { readonly prompt: string; readonly text: string } | null;
}

interface Action {
  readonly label: string;
  readonly run: () => unknown;
  /** Set if the action shows another terminal, which takes the focus. */
  readonly movesFocus?: true;
}

const FIX_LABELS: Partial<Record<TerminalHint['code'], StringKey>> = {
  debugDisabled: 'hints.enableDebug',
  protectedMode: 'hints.unprotect',
  machineOff: 'hints.powerOn',
  unknownAddress: 'hints.addMachine',
  unknownName: 'hints.addMachine',
};
const EXIT = /^exit\n/;

export function Hint(props: HintProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const [wasClicked, setWasClicked] = useState(false);
  // Undo removes the fix from the run, and the hint then offers it again.
  const lastType = useRun(() => session.inputs.at(-1)?.input.type);
  const hasNodes = useRun(({ summary }) => (summary?.nodes.length ?? 0) > 1);
  const canPartition = offers(useAllows(), 'link.cut') && hasNodes;
  const isApplied = wasClicked && props.isLatest && lastType === props.hint.inputs?.at(-1)?.type;
  const action = isApplied
    ? findRepetition(session, t, props)
    : findAction(workspace, t, props, canPartition);
  const text = joinSentences([describeHint(t, props.hint), isApplied ? t('hints.applied') : '']);
  const run = (): void => {
    setWasClicked(props.hint.inputs !== undefined);
    void action?.run();
  };
  return (
    <div className={styles.hint} role="note" data-hint={props.hint.code}>
      {t('hints.from', { text })}{' '}
      {action && (
        <button type="button" data-keeps-focus={action.movesFocus} onClick={run}>
          {action.label}
        </button>
      )}{' '}
      {props.hint.code === 'cloneProject' && (
        <CloneButtons terminal={props.terminal} path={props.hint.path} />
      )}
      {props.hint.code === 'snapshotIgnored' && <RunbookLink runbook="enable-aof" />}
    </div>
  );
}

function CloneButtons(target: CloneTarget) {
  const workspace = useWorkspace();
  const t = useT();
  return (
    <>
      <button type="button" onClick={() => addProjectFolder(workspace, target)}>
        {t('files.addFolder')}
      </button>{' '}
      <button type="button" onClick={() => addProjectArchive(workspace, target)}>
        {t('files.addArchive')}
      </button>
    </>
  );
}

/** Offers the line that has failed. A server's line is left out, because that server is running. */
function findRepetition(
  session: RunSession,
  t: T,
  { terminal, reader, lastLine }: HintProps,
): Action | null {
  const { prompt = '', text = '' } = lastLine ?? {};
  const fits = prompt === '' ? reader === 'redis' : reader === 'shell' && prompt !== '> ';
  if (!fits || text === '' || /-(?:server|sentinel)\b/.test(text)) return null;
  return {
    label: t('hints.runAgain', { text: redactTyped(text) }),
    run: () => typeText(session, terminal, text),
  };
}

function drawPartition(session: RunSession): void {
  showCentreTab(session, 'overview');
  setDrawingPartition(true);
}

function findAction(
  workspace: Workspace,
  t: T,
  props: HintProps,
  canPartition: boolean,
): Action | null {
  const { session } = workspace;
  const { code, line, inputs } = props.hint;
  const { hint, terminal, reader, isLatest } = props;
  if (hint.code === 'machineAdded')
    return {
      label: t('hints.showMachine'),
      run: () => showMachine(session, hint.machine),
      movesFocus: true,
    };
  if (hint.code === 'skipped' && hint.work === 'firewall' && canPartition)
    return { label: t('faults.wall'), run: () => drawPartition(session), movesFocus: true };
  if (code === 'needsLab') return { label: t('hints.openLab'), run: () => openLab(workspace) };
  if (code === 'foreground' || (hint.code === 'snapshotIgnored' && hint.isForeground))
    return { label: t('hints.openTerminal'), run: () => openTerminal(session), movesFocus: true };
  if (code === 'containers')
    return { label: t('hints.openInTest'), run: () => openFilesInTest(workspace, terminal) };
  if (inputs !== undefined && brokenRule(workspace, inputs) !== null) return null;
  // An older hint would overwrite later changes to a file, or refer to a machine's earlier state.
  if (inputs !== undefined && (isLatest || inputs.every(({ type }) => type === 'node.restart')))
    return {
      label: t(FIX_LABELS[code] ?? 'hints.apply'),
      run: () => giveTogether(session, inputs),
    };
  if (line === undefined) return null;
  if (hint.code === 'wrongPrompt') {
    const isForShell = hint.problem === 'shell' || hint.problem === 'machine';
    if (!isLatest || reader !== (isForShell ? 'shell' : 'redis')) return null;
    const label = t('hints.runAndPaste', { text: line.split('\n', 1).join() });
    return { label, run: () => typeText(session, terminal, line) };
  }
  if (code === 'snapshotIgnored' && reader !== 'shell') return null;
  // A line is offered only to the program that it was written for. In the shell, `exit` closes the terminal.
  const isAtRedis = reader === 'redis' || reader === 'console';
  const fits = EXIT.test(line) ? isAtRedis : reader === 'shell' || (isLatest && reader === 'redis');
  if (!fits) return null;
  if (code === 'rootPrompt' && line.includes('\n'))
    return { label: t('hints.runWithoutPrompts'), run: () => typeText(session, terminal, line) };
  return {
    label: t(EXIT.test(line) ? 'hints.exitAndRun' : 'hints.run', {
      text: redactTyped(line.replace(EXIT, '')),
    }),
    run: () =>
      reader === 'console' ? submitConsoleText(session, line) : typeText(session, terminal, line),
  };
}
