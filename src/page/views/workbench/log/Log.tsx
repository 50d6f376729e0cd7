import { memo, useSyncExternalStore, type ReactNode } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { consoleStore } from '../../../store/console/consoleLog.ts';
import { offersShell } from '../../../store/terminal/offersShell.ts';
import { findView, terminalStore } from '../../../store/terminal/terminals.ts';
import { Hint } from './Hint.tsx';
import { listConsoleRows } from './listConsoleRows.ts';
import { findProgramPrompt, groupOutput, listRows, toPlainText } from './listRows.ts';
import styles from './Log.module.css';
import { NodeAddresses, useNodeAddresses } from './mentions.ts';
import { Output, OutputBlock } from './Output.tsx';
import { useFollowedEnd } from './useFollowedEnd.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useBound, useSession } from '../../../store/session/context.ts';

interface LogProps {
  readonly terminal: number;
  readonly label: string;
  /** Set while the terminal is at the console's prompt. */
  readonly consolePrompt?: string;
  /** Notes that follow the last row. */
  readonly children: ReactNode;
}

/**
 * A terminal's typed lines and output, in a live region that screen readers announce. Terminal 1
 * also shows the console's commands. Only what programs print has the attribute `data-output`.
 */
export function Log({ terminal, label, consolePrompt, children }: LogProps) {
  const session = useSession();
  const t = useT();
  const view = useSyncExternalStore(useBound(subscribeByFrame, session), () =>
    findView(session, terminal),
  );
  const entries =
    useSyncExternalStore(useBound(subscribeByFrame, session), () =>
      terminal === 1 ? consoleStore.get(session).entries : null,
    ) ?? [];
  const rows = groupOutput(listRows(view, listConsoleRows(t, entries, offersShell(session))));
  const lastCommand = rows.findLastIndex((row) => row.kind === 'typed' && row.text !== '');
  const lastRow = rows[lastCommand];
  const scrolling = useFollowedEnd(rows.findLast((row) => row.kind === 'typed')?.key);
  const prompt = consolePrompt ?? findProgramPrompt(view);
  const reader = consolePrompt === undefined ? (view?.reader ?? 'shell') : 'console';
  const addresses = useNodeAddresses();
  return (
    // The log is focusable so that keyboard users can scroll it.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <div {...scrolling} className={styles.log} role="log" aria-label={label} tabIndex={0}>
      {(entries[0]?.id ?? 1) > 1 && <p>{t('console.dropped')}</p>}
      <NodeAddresses value={addresses}>
        {rows.map((row, at) => {
          if (row.kind === 'note') return <p key={row.key}>{row.text}</p>;
          if (row.kind === 'block')
            return <OutputBlock key={row.key} rows={row.rows} canFold={at < lastCommand} />;
          if (row.kind === 'typed')
            return (
              <Typed key={row.key} printed={row.printed} prompt={row.prompt} text={row.text} />
            );
          return (
            <Hint
              key={row.key}
              hint={row.hint}
              isLatest={at > lastCommand}
              lastLine={lastRow?.kind === 'typed' ? lastRow : null}
              {...{ terminal, reader }}
            />
          );
        })}
        {view?.screen && (
          <div aria-live="off">
            <Output text={view.screen} />
          </div>
        )}
      </NodeAddresses>
      {children}
      {/* The text box shows this prompt, so that the cursor can follow it. */}
      {prompt !== '' && (
        <span className="visually-hidden" data-output>
          {prompt}
        </span>
      )}
    </div>
  );
}

const Typed = memo(function Typed({
  printed,
  prompt,
  text,
}: Readonly<Record<'printed' | 'prompt' | 'text', string>>) {
  return (
    <pre data-kind="prompt">
      {printed !== '' && <span data-output>{toPlainText(printed)}</span>}
      {toPlainText(prompt)}
      <b>{toPlainText(text)}</b>
      {'\n'}
    </pre>
  );
});

/** After each render, the log rests for this multiple of its duration, so that a flood leaves time for input. */
const REST_FACTOR = 3;
const REST_MS_MAX = 400;

/** Output arrives as many messages, which need at most one render in each frame. */
function subscribeByFrame(session: RunSession, listener: () => void): () => void {
  let frame = 0;
  let restsUntilMs = 0;
  const render = (): void => {
    const startMs = performance.now();
    frame = startMs < restsUntilMs ? requestAnimationFrame(render) : 0;
    if (frame !== 0) return;
    listener();
    // React renders in a microtask, which the listener has just queued.
    queueMicrotask(() => {
      const endMs = performance.now();
      restsUntilMs = endMs + Math.min(REST_MS_MAX, REST_FACTOR * (endMs - startMs));
    });
  };
  const request = (): void => void (frame ||= requestAnimationFrame(render));
  const stops = [
    consoleStore.subscribe(session, request),
    terminalStore.subscribe(session, request),
  ];
  return () => {
    cancelAnimationFrame(frame);
    stops.forEach((stop) => stop());
  };
}
