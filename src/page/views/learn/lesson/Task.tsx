import { Square, SquareCheck } from 'lucide-react';
import { useState, type KeyboardEvent } from 'react';
import { splitCommandLine } from '../../../../model/formats/faults/commandLine.ts';
import { NodeDirectory } from '../../../../model/formats/faults/NodeDirectory.ts';
import { useT } from '../../shared/language/useT.ts';
import type { LessonState } from '../../../../content/lessons/LessonState.ts';
import type { LocalizedText } from '../../../../model/protocol/LocalizedText.ts';
import { useConsole } from '../../../store/console/consoleLog.ts';
import { typeAt } from '../../../store/console/submitConsoleLine.ts';
import { layoutStore } from '../../../store/layout.ts';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { commandAfterType } from './commandAfterType.ts';
import { whyNotDone } from './whyNotDone.ts';
import type { Workspace } from '../../../store/session/session.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';
import { goBack, goOn } from '../../../store/lesson/turnStep.ts';
import styles from './LessonBar.module.css';

/**
 * Handles the keys of a presentation remote (Page Up and Page Down), so that it keeps working while
 * the command field has the focus.
 */
function onClickerKey(workspace: Workspace, event: KeyboardEvent<HTMLElement>): void {
  if (event.key === 'Escape') event.currentTarget.blur();
  if (event.key === 'PageDown') void goOn(workspace);
  if (event.key === 'PageUp') void goBack(workspace);
}

/**
 * Shows a lesson task: its goal, an input field for a command, and what went wrong if the command did
 * not reach the goal.
 */
export function Task({
  state,
  goal,
}: {
  readonly state: LessonState;
  readonly goal: LocalizedText;
}) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const [line, setLine] = useState('');
  const [tried, setTried] = useState<string | null>(null);
  const [intended, setIntended] = useState<string | null>(null);
  const answer = useConsole(({ entries }) => entries.at(-1));
  const solution = state.lesson.steps[state.at]?.actions?.[0]?.commands?.[0] ?? '';
  const { target = 'A', command: example = '' } = splitCommandLine(solution) ?? {};
  const directory = new NodeDirectory(state.facts.setup, state.facts.summary.nodes);
  const [node = -1] = directory.has(target) ? directory.group(target) : [];
  const name = directory.nodes[node]?.name ?? target;
  const isAnswered = answer !== undefined && answer.kind !== 'prompt' && state.phase === 'told';
  return (
    <form
      className={styles.asked}
      onSubmit={(event) => {
        event.preventDefault();
        const command = commandAfterType(line, example);
        setIntended(command);
        setTried(command === null && line.trim() !== '' ? line : null);
        setLine('');
        if (command === null) void typeAt(session, node, line);
      }}
    >
      <span className={styles.goal}>
        <Square size={16} aria-hidden />
        {t('lesson.goal', { goal: localize(goal) })}
      </span>
      <label className={styles.typed}>
        <span className={styles.typeLabel}>{t('lesson.typeLabel')}</span>
        {name}&gt;
        <input
          ref={takeKeys}
          value={line}
          placeholder={example}
          aria-label={t('lesson.typeAt', { name })}
          autoCapitalize="none"
          autoComplete="off"
          spellCheck={false}
          enterKeyHint="send"
          onChange={(event) => setLine(event.target.value)}
          onKeyDown={(event) => onClickerKey(workspace, event)}
        />
      </label>
      <output className={styles.answer}>
        {intended !== null && t('lesson.typeHint', { command: intended })}
        {tried !== null &&
          isAnswered &&
          whyNotDone(t, { tried, reply: answer.text, example, name })}
      </output>
    </form>
  );
}

/**
 * Focuses the command field, because letters typed elsewhere trigger faults (K kills a node). This
 * is skipped on phones, where the on-screen keyboard would cover the view, and in presentation
 * mode, which has its own shortcuts.
 */
function takeKeys(field: HTMLInputElement | null): void {
  if (matchMedia('(pointer: fine)').matches && !layoutStore.getState().isPresenting) field?.focus();
}

/** Shows the previous step's goal with a check mark. */
export function Reached({ state: { lesson, at, isElse } }: { readonly state: LessonState }) {
  const t = useT();
  const localize = useLocalized();
  const goal = lesson.steps[at - 1]?.task;
  if (goal === undefined || isElse) return null;
  return (
    <span className={styles.goal} data-reached>
      <SquareCheck size={16} aria-hidden />
      <span className="visually-hidden">{t('lesson.reached')}</span> {localize(goal)}
    </span>
  );
}
